using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Trading.Evaluation.PriceMethods;

namespace Trading.Evaluation;

/// <summary>Explains a failed deserialisation to the file's author, by naming the parameter and the expected value.</summary>
internal static class JsonErrorExplainer
{
    /// <summary>Returns the first error in the document; null if none can be identified.</summary>
    public static MethodFault? FindError(string json, Type type, JsonSerializerOptions options)
    {
        try
        {
            using var document = JsonDocument.Parse(json, new JsonDocumentOptions { MaxDepth = options.MaxDepth });
            return CheckValue(document.RootElement, type, options, "");
        }
        catch (JsonException exception)
        {
            return new MethodFault(
                string.Create(CultureInfo.InvariantCulture, $"line {exception.LineNumber + 1}"), "is not JSON; a comma or a quote may be missing");
        }
    }

    private static MethodFault? CheckValue(JsonElement value, Type type, JsonSerializerOptions options, string path)
    {
        var info = options.GetTypeInfo(Nullable.GetUnderlyingType(type) ?? type);
        return info.Kind switch
        {
            JsonTypeInfoKind.Object when value.ValueKind == JsonValueKind.Object => CheckMembers(value, info, options, path),
            JsonTypeInfoKind.Object => new MethodFault(Root(path), "is an object in braces { }"),
            JsonTypeInfoKind.Enumerable when value.ValueKind == JsonValueKind.Array => value.EnumerateArray()
                .Select((item, i) => CheckValue(
                    item, info.ElementType!, options, string.Create(CultureInfo.InvariantCulture, $"{path}[{i}]")))
                .FirstOrDefault(fault => fault is not null),
            JsonTypeInfoKind.Enumerable => new MethodFault(Root(path), "is a list in brackets [ ]"),
            _ => CanDeserialize(value, info) ? null : new MethodFault(Root(path), DescribeExpected(info.Type)),
        };
    }

    private static MethodFault? CheckMembers(JsonElement value, JsonTypeInfo info, JsonSerializerOptions options, string path)
    {
        var discriminator = info.PolymorphismOptions?.TypeDiscriminatorPropertyName;
        if (info.PolymorphismOptions is { } family)
        {
            var word = value.TryGetProperty(discriminator!, out var kind) && kind.ValueKind == JsonValueKind.String
                ? kind.GetString() : null;
            var member = family.DerivedTypes.FirstOrDefault(one => word is not null && one.TypeDiscriminator as string == word);
            if (member.DerivedType is null)
            {
                return new MethodFault(
                    JoinPath(path, discriminator!), $"is one of {string.Join(", ", family.DerivedTypes.Select(one => one.TypeDiscriminator))}");
            }

            info = options.GetTypeInfo(member.DerivedType);
        }

        var seen = new HashSet<string>();
        foreach (var member in value.EnumerateObject())
        {
            var name = JoinPath(path, member.Name);
            var known = info.Properties.FirstOrDefault(property => property.Name == member.Name);
            if (!seen.Add(member.Name))
            {
                return new MethodFault(name, "is there twice");
            }

            if (member.Name == discriminator)
            {
                continue;
            }

            if (known is null)
            {
                var knownNames = string.Join(", ", info.Properties.Select(property => property.Name));
                return new MethodFault(name, $"is not known; known are {knownNames}");
            }

            if (CheckKnownMember(member, known, options, name) is { } fault)
            {
                return fault;
            }
        }

        return info.Properties.FirstOrDefault(property => !seen.Contains(property.Name)
                && (property.IsRequired || property.AssociatedParameter is { HasDefaultValue: false })) is { } missing
            ? new MethodFault(JoinPath(path, missing.Name), "is missing")
            : null;
    }

    private static MethodFault? CheckKnownMember(
        JsonProperty member, JsonPropertyInfo known, JsonSerializerOptions options, string path)
    {
        var underlying = Nullable.GetUnderlyingType(known.PropertyType);
        if (member.Value.ValueKind == JsonValueKind.Null)
        {
            var allowsNull = known.IsSetNullable && (!known.PropertyType.IsValueType || underlying is not null);
            return allowsNull ? null : new MethodFault(path, "is not null; leave it out for its default");
        }

        var isYuan = (underlying ?? known.PropertyType) == typeof(Money)
            && member.Name.EndsWith("_yuan", StringComparison.Ordinal);
        if (isYuan)
        {
            var isAmount = member.Value.ValueKind == JsonValueKind.String
                && Money.TryParse(member.Value.GetString(), out _);
            return isAmount ? null : new MethodFault(path, YuanJsonConverter.Form);
        }

        return CheckValue(member.Value, known.PropertyType, options, path);
    }

    private static bool CanDeserialize(JsonElement value, JsonTypeInfo info)
    {
        try
        {
            return value.Deserialize(info) is not null;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static string DescribeExpected(Type type)
    {
        if (type.IsEnum)
        {
            var names = Enum.GetNames(type).Select(JsonNamingPolicy.SnakeCaseLower.ConvertName);
            return $"is one of {string.Join(", ", names)}";
        }

        if (type == typeof(Rational))
        {
            return "is a number in quotes, such as \"0.02\" or \"2/3\"";
        }

        if (type == typeof(Money))
        {
            return "is a whole number of fen";
        }

        if (type == typeof(bool))
        {
            return "is true or false";
        }

        if (type == typeof(string))
        {
            return "is a text in quotes";
        }

        return "is a whole number";
    }

    private static string JoinPath(string path, string name) => path.Length == 0 ? name : $"{path}.{name}";

    private static string Root(string path) => path.Length == 0 ? "the text" : path;
}
