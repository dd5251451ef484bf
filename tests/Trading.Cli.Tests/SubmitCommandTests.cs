using System.Collections.Immutable;
using System.Security.Cryptography;
using Trading.Client.Messages;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Cli.Tests;

/// <summary>Tests login and submission with real keys, files and receipts against a fake centre.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SubmitCommandTests : IDisposable
{
    private readonly CliFixture _cli = new();

    [Fact]
    public async Task Submitting_a_bid_saves_a_receipt_that_can_be_verified_offline()
    {
        var centre = await PrepareAsync();

        await _cli.SucceedsAsync(Submit());

        var stated = Assert.Single(centre.Submissions);
        Assert.Equal(["summary", "all"], stated.Parts.Select(p => p.Part));
        Assert.False(stated.Replaces);
        var receipt = Receipt.Parse(await File.ReadAllTextAsync(_cli.PathOf("r.receipt")));
        Assert.Null(receipt.Note.Check(new NoteKey("centre", centre.Certificate.PublicKey)));
        var crt = _cli.Write("centre.crt", centre.Certificate.ToPem());
        await _cli.SucceedsAsync(
            "receipt", _cli.PathOf("r.receipt"), "--centre-cert", crt, "--file", _cli.PathOf("all.bidseal"));
        Assert.Contains("holds: the centre signed it", _cli.Out, StringComparison.Ordinal);
        Assert.Contains("is part all", _cli.Out, StringComparison.Ordinal);
        Assert.Contains("not checked: the log", _cli.Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restoring_presents_one_receipt_with_its_version_and_files_and_keeps_it()
    {
        var centre = await PrepareAsync();
        await _cli.SucceedsAsync(Submit());
        var text = await File.ReadAllTextAsync(_cli.PathOf("r.receipt"));
        string[] restore =
        [
            "submit", .. Identity(), "--tender", "T-1", "--lot", "1", "--receipt", _cli.PathOf("new.receipt"),
            _cli.PathOf("summary.bidseal"), _cli.PathOf("all.bidseal"),
            "--encrypt-cert", _cli.PathOf("bidder/encrypt.crt"), "--restore",
        ];

        var error = await _cli.FailsAsync(1, [.. restore, _cli.Write("two.receipt", $"{text}\n{text}")]);
        await _cli.SucceedsAsync([.. restore, _cli.PathOf("r.receipt")]);

        Assert.Contains("exactly one receipt", error, StringComparison.Ordinal);
        Assert.Contains("restored: the bid counts from", _cli.Out, StringComparison.Ordinal);
        Assert.Equal((text, text), (centre.PresentedReceipt, await File.ReadAllTextAsync(_cli.PathOf("r.receipt"))));
        Assert.Equal([1, 1], centre.Submissions.Select(one => one.Version));
        Assert.Equal(centre.Submissions[0].Parts.ToArray(), centre.Submissions[1].Parts.ToArray());
    }

    [Fact]
    public async Task The_login_token_is_stored_owner_only_and_reused()
    {
        var centre = await PrepareAsync();
        await _cli.SucceedsAsync(["login", .. Identity()]);
        await _cli.SucceedsAsync(Submit());

        Assert.Equal(1, centre.Logins);
        var token = Assert.Single(_cli.Files(), f => f.StartsWith("settings/tokens/", StringComparison.Ordinal));
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_cli.PathOf(token)));
        }
    }

    [Fact]
    public async Task A_retry_after_a_lost_response_does_not_submit_a_second_bid()
    {
        var centre = await PrepareAsync();
        centre.ResponsesToDrop = 5;

        var error = await _cli.FailsAsync(1, Submit());
        Assert.Contains("cannot be reached", error, StringComparison.Ordinal);
        Assert.False(File.Exists(_cli.PathOf("r.receipt")));
        centre.ResponsesToDrop = 0;
        await _cli.SucceedsAsync(Submit());

        Assert.Single(centre.Submissions);
        Assert.True(File.Exists(_cli.PathOf("r.receipt")));
        Assert.DoesNotContain(_cli.Files(), f => f.StartsWith("settings/submissions/", StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_interrupted_upload_resumes_where_it_stopped()
    {
        var centre = await PrepareAsync(bytes: 9_000_000);
        centre.ChunksLeft = 2;
        await _cli.FailsAsync(1, Submit());
        var before = centre.BytesReceived;
        centre.ChunksLeft = null;

        await _cli.SucceedsAsync(Submit());

        Assert.True(before > 0);
        var sizes = new[] { "summary.bidseal", "all.bidseal" }.Sum(f => new FileInfo(_cli.PathOf(f)).Length);
        Assert.Equal(sizes, centre.BytesReceived);
    }

    [Fact]
    public async Task A_refusal_is_printed_in_both_languages_with_its_legal_basis_and_clears_the_pending_submission()
    {
        var centre = await PrepareAsync();
        centre.Refusal = new Problem(
            "about:blank", "x", 409, "DeadlinePassed", "The deadline has passed.", "已过投标截止时间。", "招标投标法 第二十八条",
            ImmutableSortedDictionary<string, string>.Empty.Add("deadline", "2026-03-30T01:00:00.000Z"));

        var error = await _cli.FailsAsync(1, Submit());

        Assert.Contains("已过投标截止时间 / The deadline has passed (deadline 2026-03-30T01:00:00.000Z) [DeadlinePassed, "
            + "招标投标法 第二十八条]", error, StringComparison.Ordinal);
        Assert.DoesNotContain(_cli.Files(), f => f.StartsWith("settings/submissions/", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_receipt_not_signed_by_the_centre_is_rejected_and_not_saved()
    {
        var centre = await PrepareAsync();
        centre.OtherReceiptKey = Sm2PrivateKey.Generate(RandomNumberGenerator.Fill);

        var error = await _cli.FailsAsync(1, Submit());

        Assert.Contains("receipt's signature is invalid", error, StringComparison.Ordinal);
        Assert.False(File.Exists(_cli.PathOf("r.receipt")));
    }

    [Theory]
    [InlineData("--version", "2", "version 1 instead of 2")]
    [InlineData("--lot", "2", "lot 1 instead of 2")]
    public async Task A_sealed_file_that_does_not_match_the_submit_options_is_not_uploaded(string option, string value, string expectedError)
    {
        var centre = await PrepareAsync();
        var arguments = Submit();
        arguments[Array.IndexOf(arguments, option) + 1] = value;

        Assert.Contains(expectedError, await _cli.FailsAsync(1, arguments), StringComparison.Ordinal);
        Assert.Equal(0, centre.BytesReceived);
    }

    [Fact]
    public async Task A_submission_with_a_missing_bid_part_fails_before_uploading_and_lists_the_required_parts()
    {
        var centre = await PrepareAsync();

        var error = await _cli.FailsAsync(1, Submit()[..^1]);

        Assert.Contains("requires the bid parts summary, all", error, StringComparison.Ordinal);
        Assert.Equal(0, centre.BytesReceived);
    }

    [Fact]
    public async Task A_404_response_is_reported_and_nothing_is_submitted()
    {
        var centre = await PrepareAsync();
        var arguments = Submit();
        arguments[Array.IndexOf(arguments, "--tender") + 1] = "T-2";

        Assert.Contains("returned HTTP status 404", await _cli.FailsAsync(1, arguments), StringComparison.Ordinal);
        Assert.Empty(centre.Submissions);
    }

    [Theory]
    [InlineData("b1")]
    [InlineData("body")]
    public async Task A_changed_receipt_fails_verification(string what)
    {
        var centre = await PrepareAsync();
        await _cli.SucceedsAsync(Submit());
        var crt = _cli.Write("centre.crt", centre.Certificate.ToPem());
        var text = await File.ReadAllTextAsync(_cli.PathOf("r.receipt"));
        var changed = _cli.Write("changed.receipt", what == "body"
            ? text.Replace("version 1", "version 2", StringComparison.Ordinal)
            : text[..^6] + (text[^6] == 'A' ? 'B' : 'A') + text[^5..]);

        await _cli.FailsAsync(1, "receipt", changed, "--centre-cert", crt);
        Assert.Contains(
            "its signer was not checked", await _cli.FailsAsync(1, "receipt", changed), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Opening_a_file_that_no_longer_matches_its_receipt_reports_damage_in_storage()
    {
        await PrepareAsync();
        await _cli.SucceedsAsync(Submit());
        var bytes = await File.ReadAllBytesAsync(_cli.PathOf("all.bidseal"));
        bytes[^100] ^= 1;
        var damaged = _cli.Write("damaged.bidseal", bytes);
        string[] keys =
        [
            "--bidder-key", _cli.PathOf("bidder/encrypt.key"), "--custodian-key", $"1={_cli.PathOf("c1/encrypt.key")}",
            "--custodian-key", $"2={_cli.PathOf("c2/encrypt.key")}", "-o", _cli.PathOf("out"),
        ];

        Assert.Contains(
            "DAMAGED_OR_MALFORMED at step 8", await _cli.FailsAsync(1, ["open", damaged, .. keys]),
            StringComparison.Ordinal);
        Assert.Contains(
            "DAMAGED_IN_STORAGE at step 0",
            await _cli.FailsAsync(1, ["open", damaged, .. keys, "--receipt", _cli.PathOf("r.receipt")]),
                StringComparison.Ordinal);
        await _cli.SucceedsAsync(["open", _cli.PathOf("all.bidseal"), .. keys, "--receipt", _cli.PathOf("r.receipt")]);
        Assert.DoesNotContain("submitted (no receipt", _cli.Out, StringComparison.Ordinal);
    }

    public void Dispose() => _cli.Dispose();

    private string[] Identity() =>
    [
        "--server", "https://centre.test", "--key", _cli.PathOf("bidder/sign.key"), "--cert",
        _cli.PathOf("bidder/sign.crt"),
    ];

    private string[] Submit() =>
    [
        "submit", .. Identity(), "--tender", "T-1", "--lot", "1", "--version", "1", "--encrypt-cert",
        _cli.PathOf("bidder/encrypt.crt"), "--receipt", _cli.PathOf("r.receipt"), _cli.PathOf("summary.bidseal"),
        _cli.PathOf("all.bidseal"),
    ];

    private async Task<FakeCentreApi> PrepareAsync(int bytes = 100_000)
    {
        var policy = await TestTender.MakeAsync(_cli);
        await TestTender.SealAsync(_cli, _cli.Write("summary.json", "{}"), "summary", 1, "summary.bidseal");
        await TestTender.SealAsync(_cli, _cli.Write("bid.zip", new byte[bytes]), "all", 1, "all.bidseal");
        var centre = new FakeCentreApi(policy);
        _cli.Network = centre;
        return centre;
    }
}
