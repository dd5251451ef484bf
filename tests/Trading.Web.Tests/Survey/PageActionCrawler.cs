using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.RegularExpressions;
using Trading.Client.Messages;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Survey;

/// <summary>Crawls the site as one user and tries every action offered.</summary>
internal sealed class PageActionCrawler(CentreHost host, string name, TestUser? person, string[] pages)
{
    private static readonly ConcurrentDictionary<string, Regex> _templates = new();

    /// <summary>The maximum number of pages to open per route at each stage of the scenario.</summary>
    private const int MaxPagesPerRoute = 2;

    /// <summary>Refusals that concern permissions but whose status is not 403.</summary>
    private static readonly string[] PermissionRefusals =
    [
        "LastAdministrator", "LastCertificate", "AdministratorsTogether", "AdministratorsSeparated", "OneDepartmentOnly", "PrinterOnlyPrints", "RoleDoesNotFit",
        "RoleHeld", "RoleNotHeld",
    ];

    /// <summary>
    /// Refusal codes that have status 403 but are acceptable, because they result from blank input such as a missing
    /// certificate or party code.
    /// </summary>
    private static readonly string[] InputRefusals = ["CertificateNotActors", "CertificateOfAnother", "CertificateOfOther", "start_draft NotThisActor"];

    private readonly HashSet<string> _tried = [];
    private readonly HashSet<string> _known = [];

    public List<string> Faults { get; } = [];

    public int Opened { get; private set; }

    public int Tried => _tried.Count;

    public async Task Crawl(string stage)
    {
        using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false }) { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = person is null ? null
            : new AuthenticationHeaderValue("Bearer", (await person.Client.Login(person.Identity)).Token);
        _known.Remove("/projects");
        var visited = new HashSet<string>();
        var seen = new Dictionary<string, int>();
        var open = new Queue<(string From, string To)>([("", person is null ? "/" : "/desk")]);
        while (open.TryDequeue(out var link))
        {
            var path = link.To.Split('?')[0];
            var template = pages.FirstOrDefault(page => Match(page, path).Success) ?? "a file";
            seen[template] = seen.GetValueOrDefault(template) + 1;
            // Avoid repeated visits. Pages without route parameters and the steps of the draft wizard are opened once.
            // Dashboards and tender pages are reopened at each stage of the scenario, because their content changes.
            if (Regex.Match(link.To, @"\?step=\w+") is { Success: true } step ? !_known.Add(step.Value)
                : !visited.Add(path) || seen[template] > MaxPagesPerRoute || (template is not ("/desk" or "/today") && !template.Contains('{', StringComparison.Ordinal) && !_known.Add(template)))
            {
                continue;
            }

            using var response = await http.GetAsync(link.To);
            Opened++;
            if (response.StatusCode is HttpStatusCode.Forbidden or HttpStatusCode.NotFound)
            {
                Faults.Add($"{name} ({stage}) is led from {link.From} to {link.To}: {response.StatusCode}");
            }

            if (response.StatusCode != HttpStatusCode.OK || response.Content.Headers.ContentType?.MediaType != "text/html")
            {
                continue;
            }

            var page = new CrawledPage(template, await response.Content.ReadAsStringAsync());
            Faults.AddRange(page.UnknownControls.Select(control => $"Survey/CrawledPage.cs does not say what this asks for: {control}"));
            foreach (var next in page.Links)
            {
                open.Enqueue((path, next));
            }

            var routeValues = Match(template, path).Groups.Values.Skip(1).ToDictionary(part => part.Name, part => part.Value);
            foreach (var act in page.Actions)
            {
                if (await TryAction(http, act, routeValues) is { } refusal)
                {
                    Faults.Add($"{name} ({stage}) is offered {act.Endpoint} on {path}: {refusal}");
                }
            }

            foreach (var form in page.Forms.Where(_ => template is not ("/me" or "/logout")))
            {
                if (await Send(http, form, path) is HttpStatusCode.Forbidden)
                {
                    Faults.Add($"{name} ({stage}) is offered a form on {path}: {HttpStatusCode.Forbidden}");
                }
            }
        }
    }

    /// <summary>
    /// Sends an action that a page offers, with blank input. Returns an error if the user lacks permission or the
    /// action's URL is wrong, otherwise null.
    /// </summary>
    private async Task<string?> TryAction(HttpClient http, CrawledAction act, Dictionary<string, string> routeValues)
    {
        var endpoint = ApiEndpointCatalog.All.Single(one => one.Name == act.Endpoint);
        var presets = routeValues.Concat(act.About).GroupBy(one => one.Key).ToDictionary(one => one.Key, one => one.Last().Value);
        var route = act.About.TryGetValue("acts", out var acts) ? $"{acts}/{act.Endpoint}" : endpoint.Path;
        var path = Regex.Replace(route, @"\{(\w+)\}", part => presets.GetValueOrDefault(part.Groups[1].Value, "X1"))[1..];
        var command = endpoint.Content is { IsGenericType: true } content ? BlankFormCommandBuilder.Of(content.GetGenericArguments()[0], presets) : null;
        if (!_tried.Add($"{path} {command}"))
        {
            return null;
        }

        // The script posts to the form's URL, so that URL must match the endpoint.
        if (!Match(endpoint.Path, "/" + path).Success)
        {
            return $"is no address of {endpoint.Path}: {path}";
        }

        using var request = new HttpRequestMessage(new HttpMethod(endpoint.Method), path);
        if (person is not null && presets.TryGetValue("role", out var role))
        {
            request.Headers.Add("Trading-Role", role);
            request.Headers.Accept.ParseAdd("*/*");
        }

        if (endpoint.Method != "GET")
        {
            request.Content = command is null ? JsonContent.Create(new { }) : JsonContent.Create(await Sign(endpoint, path, command), options: GrainJson.Options);
        }

        using var response = await http.SendAsync(request);
        var code = response.IsSuccessStatusCode ? null : await BrowserLikeHttpClient.CodeOf(response);
        return (response.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden && !InputRefusals.Contains(code) && !InputRefusals.Contains($"{act.Endpoint} {code}")) || PermissionRefusals.Contains(code) ? code : null;
    }

    /// <summary>
    /// Builds the request and adds a step-up signature if the command is irreversible. Without that signature, the
    /// server would reject the command before checking the business rules.
    /// </summary>
    private async Task<ActRequest<JsonElement>> Sign(ApiEndpoint endpoint, string path, System.Text.Json.Nodes.JsonNode command)
    {
        var request = new ActRequest<JsonElement>(CommandId.Create(Guid.NewGuid().ToString()), JsonSerializer.SerializeToElement(command));
        return endpoint.IsFinal && person is not null && path.Count(c => c == '/') == 4
            ? request with { StepUp = await person.Client.StepUp(path, request) }
            : request;
    }

    private static async Task<HttpStatusCode> Send(HttpClient http, CrawledForm form, string page)
    {
        using var content = new FormUrlEncodedContent(form.Fields);
        using var response = await http.PostAsync(form.Action.Length == 0 ? page : form.Action, content);
        return response.StatusCode;
    }

    private static Match Match(string template, string path) => _templates.GetOrAdd(template, static text => new Regex(
        "^" + Regex.Replace(Regex.Escape(text).Replace("}", "\\}", StringComparison.Ordinal), @"\\\{(\w+)\\\}", "(?<$1>[^/]+)") + "$")).Match(path);
}
