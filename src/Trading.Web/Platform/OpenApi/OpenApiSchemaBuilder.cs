using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Trading.Client.Messages;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.OpenApi;

/// <summary>Whether a type is used in requests, responses or both.</summary>
[Flags]
internal enum SchemaDirection
{
    Request = 1,
    Answer = 2,
}

/// <summary>
/// Generates the API's named schemas from the serialization contracts of <see cref="GrainJson"/>. Each type is defined once and referenced
/// elsewhere.
/// </summary>
internal sealed class OpenApiSchemaBuilder(XmlComments comments)
{
    public const string ReferencePrefix = "#/components/schemas/";

    private readonly SortedDictionary<string, NamedSchema> _named = new(StringComparer.Ordinal);
    private readonly NullabilityInfoContext _nullability = new();

    /// <summary>Problems found during generation. A test checks that there are none.</summary>
    public SortedSet<string> Gaps { get; } = new(StringComparer.Ordinal);

    public static JsonObject Reference(string name) => new() { ["$ref"] = ReferencePrefix + name };

    public static JsonArray StringArray(IEnumerable<string> words) => [.. words.Select(word => (JsonNode)word)];

    /// <summary>Returns a type's inline schema, or a reference to its named schema.</summary>
    public JsonObject Of(Type type, SchemaDirection direction) => Of(type, direction, nullability: null);

    /// <summary>Returns a request body's schema. For a command, the schema is named after the operation.</summary>
    public JsonObject OfBody(Type type, string operation) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ActRequest<>)
        ? RegisterNamed(SchemaNames.Pascal(operation) + "Act", type, SchemaDirection.Request, _ => CommandRequestSchema(type))
        : Of(type, SchemaDirection.Request);

    /// <summary>Returns all named schemas generated so far, including referenced ones.</summary>
    public JsonObject All() => new(_named.Select(one => KeyValuePair.Create(one.Key, (JsonNode?)one.Value.Schema)));

    private JsonObject Of(Type type, SchemaDirection direction, NullabilityInfo? nullability)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (ScalarSchemas.OfPrimitive(type) is { } plain)
        {
            return plain;
        }

        if (ScalarSchemas.OfNamedType(type, comments) is var (name, form))
        {
            return RegisterNamed(name, type, direction, _ => form.DeepClone().AsObject());
        }

        var contract = GrainJson.Options.GetTypeInfo(type);
        switch (contract.Kind)
        {
            case JsonTypeInfoKind.Enumerable:
                return new() { ["type"] = "array", ["items"] = Element(contract, direction, nullability) };
            case JsonTypeInfoKind.Dictionary:
                return new() { ["type"] = "object", ["additionalProperties"] = Element(contract, direction, nullability) };
            case JsonTypeInfoKind.Object:
                return RegisterNamed(
                    SchemaNames.Of(type),
                    type,
                    direction,
                    usage =>
                        contract.PolymorphismOptions is { } family
                            ? PolymorphicSchema(type, family, usage)
                            : ObjectSchema(type, usage));
            case JsonTypeInfoKind.None when type.IsEnum:
                return RegisterNamed(SchemaNames.Of(type), type, direction, _ => EnumSchema(type));
            default:
                Gaps.Add($"{type} has a converter of its own: say in {nameof(ScalarSchemas)} what it writes.");
                return [];
        }
    }

    /// <summary>
    /// Registers a named schema and returns a reference to it. If a request type is later also used in a response, or
    /// the reverse, its schema is regenerated to cover both uses.
    /// </summary>
    /// <param name="source">
    /// What the schema describes: either one type, or a pair of a base type and a derived type. It is used to detect
    /// two different schemas with the same name.
    /// </param>
    private JsonObject RegisterNamed(string name, object source, SchemaDirection direction, Func<SchemaDirection, JsonObject> make)
    {
        if (_named.TryGetValue(name, out var named) && !named.Source.Equals(source))
        {
            Gaps.Add($"{named.Source} and {source} are both called {name}: name the newer one in {nameof(SchemaNames)}.");
            return RegisterNamed(name + "2", source, direction, make);
        }

        named ??= _named[name] = new NamedSchema(source);
        if (!named.Direction.HasFlag(direction))
        {
            var usage = named.Direction |= direction;
            var schema = make(usage);

            // For a recursive type, a nested call may already have stored a schema that covers both requests and
            // responses. It then changed Direction, and its schema must not be overwritten.
            named.Schema = named.Direction == usage ? schema : named.Schema;
        }

        return Reference(name);
    }

    /// <summary>
    /// Returns the schema of a list's or map's elements. It allows null for nullable elements, because the serializer
    /// omits nulls only from objects.
    /// </summary>
    private JsonObject Element(JsonTypeInfo collection, SchemaDirection direction, NullabilityInfo? nullability)
    {
        var inner = nullability?.ElementType ?? nullability?.GenericTypeArguments.LastOrDefault();
        var schema = Of(collection.ElementType!, direction, inner);
        if (Nullable.GetUnderlyingType(collection.ElementType!) is null && inner?.ReadState != NullabilityState.Nullable)
        {
            return schema;
        }

        if (schema["type"] is not JsonValue kind)
        {
            return new() { ["oneOf"] = new JsonArray(schema, new JsonObject { ["type"] = "null" }) };
        }

        schema["type"] = StringArray([(string)kind!, "null"]);
        return schema;
    }

    /// <summary>
    /// Returns a command request's schema. Descriptions are removed, because they would be repeated for three hundred
    /// commands. The <c>command</c> property is marked as required, although its generic type is nullable.
    /// </summary>
    private JsonObject CommandRequestSchema(Type type)
    {
        var request = ObjectSchema(type, SchemaDirection.Request);
        foreach (var part in request["properties"]!.AsObject().Select(member => member.Value).Append(request))
        {
            part!.AsObject().Remove("description");
        }

        request["required"] = StringArray(["command_id", "command"]);
        return request;
    }

    /// <summary>
    /// Describes a polymorphic type as a base schema with a discriminator, which the derived schemas extend. This
    /// avoids <c>oneOf</c>, for which NSwag generates no type. It also lets an older client read an unknown derived
    /// type as its base.
    /// </summary>
    private JsonObject PolymorphicSchema(Type type, JsonPolymorphismOptions family, SchemaDirection direction)
    {
        var (name, kind, mapping) = (SchemaNames.Of(type), family.TypeDiscriminatorPropertyName, new JsonObject());
        foreach (var member in family.DerivedTypes)
        {
            var word = $"{member.TypeDiscriminator}";
            mapping[word] = (string?)RegisterNamed(
                name + SchemaNames.Pascal(word),
                (type, member.DerivedType),
                direction,
                usage => DerivedSchema(name, member.DerivedType, usage))["$ref"];
        }

        return WithDescription(comments.Of(type), new()
        {
            ["type"] = "object",
            ["properties"] = new JsonObject { [kind] = new JsonObject { ["type"] = "string" } },
            ["required"] = StringArray([kind]),
            ["discriminator"] = new JsonObject { ["propertyName"] = kind, ["mapping"] = mapping },
        });
    }

    private JsonObject DerivedSchema(string family, Type member, SchemaDirection direction)
    {
        var own = ObjectSchema(member, direction);

        // Remove "additionalProperties: false" from the derived type's schema, because it would reject the base type's
        // discriminator property.
        own.Remove("additionalProperties");
        return new() { ["allOf"] = new JsonArray(Reference(family), own) };
    }

    private JsonObject ObjectSchema(Type type, SchemaDirection direction)
    {
        var (members, required) = (new JsonObject(), new JsonArray());
        foreach (var member in GrainJson.Options.GetTypeInfo(type).Properties.Where(member => member.Get is not null))
        {
            // Computed members are written in responses and ignored in requests.
            var isRead = member.Set is not null || member.AssociatedParameter is not null;
            var isAlwaysWritten = !member.IsGetNullable && !IsOmittedWhenDefault(member);
            var isRequired = (member.IsRequired || direction == SchemaDirection.Answer) && (isAlwaysWritten || direction == SchemaDirection.Request);
            var schema = Member(member, isRead ? direction : SchemaDirection.Answer);
            if (!isRead && direction != SchemaDirection.Answer)
            {
                schema["readOnly"] = true;
            }

            if (isRequired)
            {
                required.Add((JsonNode)member.Name);
            }
            else if (isAlwaysWritten && direction != SchemaDirection.Request)
            {
                schema["x-always-answered"] = true;
            }

            members[member.Name] = WithDescription(comments.Of(member.AttributeProvider as PropertyInfo), schema);
        }

        var whole = new JsonObject { ["type"] = "object", ["properties"] = members };
        if (required.Count > 0)
        {
            whole["required"] = required;
        }

        // Unknown members are refused in requests, but responses may gain members.
        if (direction == SchemaDirection.Request)
        {
            whole["additionalProperties"] = false;
        }

        return WithDescription(comments.Of(type), whole);
    }

    private JsonObject Member(JsonPropertyInfo member, SchemaDirection direction)
    {
        if (ScalarSchemas.OfNamedType(member) is var (name, form))
        {
            return RegisterNamed(name, typeof(string), direction, _ => form.DeepClone().AsObject());
        }

        if (member.CustomConverter is { } converter)
        {
            Gaps.Add($"{member.DeclaringType}.{member.Name} has the converter {converter}: say in {nameof(ScalarSchemas)} what it writes.");
        }

        var isCollection = member.PropertyType.IsArray || member.PropertyType.IsGenericType;
        return Of(member.PropertyType, direction, isCollection && member.AttributeProvider is PropertyInfo property ? _nullability.Create(property) : null);
    }

    private JsonObject EnumSchema(Type type) => WithDescription(
        comments.Of(type), type.IsDefined(typeof(FlagsAttribute)) ? new() { ["type"] = "string" } : new()
        {
            ["type"] = "string",
            ["enum"] = StringArray(Enum.GetValues(type)
                .Cast<object>()
                .Distinct()
                .Select(value => JsonSerializer.SerializeToElement(value, type, GrainJson.Options).GetString()!)),
        });

    private static bool IsOmittedWhenDefault(JsonPropertyInfo member) =>
        (member.AttributeProvider as MemberInfo)?.GetCustomAttribute<JsonIgnoreAttribute>() is { Condition: JsonIgnoreCondition.WhenWritingDefault };

    private static JsonObject WithDescription(string? description, JsonObject schema)
    {
        if (description is not null)
        {
            schema["description"] = description;
        }

        return schema;
    }

    private sealed class NamedSchema(object source)
    {
        public object Source => source;

        public SchemaDirection Direction { get; set; }

        public JsonObject? Schema { get; set; }
    }
}
