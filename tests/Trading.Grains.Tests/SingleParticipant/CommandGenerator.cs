using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>Builds any command of the catalogue by reflection, filling each member from a pool for its type.</summary>
internal sealed class CommandGenerator(ICommandValues source, Participant sender, Type command, Choices choices)
{
    public const string Text = "经核实属实";

    private const int MaximumDepth = 5;

    private static readonly ConcurrentDictionary<Type, Shape?> Shapes = new();

    public static string NameOf(Type command) => GrainJson.NameOf(command);

    /// <summary>Whether the catalogue allows a role to send a command. Selections declare no roles.</summary>
    public static bool Allows(Type command, Role role) =>
        !command.IsDefined(typeof(ByAttribute)) || CommandDefinition.Of(command).By.Roles.Contains(role);

    /// <summary>Returns the command, or null if a required member has no possible value now.</summary>
    public object? Build() => source.BuildSpecial(sender, command, choices) ?? Construct(command, "", 0);

    /// <summary>Builds a command with the default values, which suits a task that leaves nothing to decide.</summary>
    public static object? Routine(ICommandValues source, IEnumerable<Type> commands, Participant sender, string name) =>
        commands.FirstOrDefault(type => NameOf(type) == name) is { } found
            ? new CommandGenerator(source, sender, found, new Choices()).Build() : null;

    /// <summary>Returns the names of the members that <see cref="Change"/> takes.</summary>
    public static IEnumerable<string> MembersOf(Type command) =>
        Shapes.GetOrAdd(command, Shape.Of)?.Members.Select(member => member.Name) ?? [];

    /// <summary>Returns the command with another value in one member, or null if the choices give the same.</summary>
    public object? Change(object original, string name)
    {
        var shape = Shapes.GetOrAdd(command, Shape.Of)!;
        var (values, index) = (shape.Read(original), Array.FindIndex(shape.Members, one => one.Name == name));
        var (member, before) = (shape.Members[index], values[index]);
        var isDropped = member.IsOptional && before is not null && choices.Pick("drops", false, false, false, true);
        values[index] = isDropped ? null : Fill(member.Type, name, name, depth: 1);
        var isChanged = (isDropped || values[index] is not null) && !Equals(values[index], before);
        return isChanged ? shape.Create(values) : null;
    }

    private object? Construct(Type type, string path, int depth)
    {
        if (depth > MaximumDepth || Shapes.GetOrAdd(type, Shape.Of) is not { } shape)
        {
            return null;
        }

        var values = new object?[shape.Members.Length];
        foreach (var (index, member) in shape.Members.Index())
        {
            var inner = path.Length == 0 ? member.Name : $"{path}.{member.Name}";
            var isWanted = !member.IsOptional || choices.Includes(inner);
            values[index] = isWanted ? Fill(member.Type, member.Name, inner, depth + 1) : null;
            if (values[index] is null && !member.IsOptional)
            {
                return null;
            }
        }

        return shape.Create(values);
    }

    private object? Fill(Type type, string name, string path, int depth)
    {
        if (type == typeof(SignedText))
        {
            var text = source.StatementOf(sender, NameOf(command), choices);
            return text is null ? null : sender.Person.SignStatement(text);
        }

        if ((source.PoolOf(type, name) ?? PoolOf(type, name)) is { } pool)
        {
            return pool.Length == 0 ? null : choices.Pick(path, pool, LabelOf);
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>))
        {
            return FillArray(type.GenericTypeArguments[0], name, path, depth);
        }

        var concrete = type.IsAbstract ? choices.Pick(path, [.. GrainJson.MembersOf(type)], NameOf) : type;
        return Construct(concrete, path, depth);
    }

    private object? FillArray(Type element, string name, string path, int depth)
    {
        var items = Array.CreateInstance(element, choices.Pick($"{path}.count", 1, 1, 1, 2, 0));
        for (var index = 0; index < items.Length; index++)
        {
            if (Fill(element, name, $"{path}.{index}", depth) is not { } item)
            {
                return null;
            }

            items.SetValue(item, index);
        }

        const BindingFlags AnyInstance = BindingFlags.Instance | BindingFlags.NonPublic;
        return Activator.CreateInstance(
            typeof(ImmutableArray<>).MakeGenericType(element), AnyInstance, null, [items], null);
    }

    private object[]? PoolOf(Type type, string name) => type switch
    {
        { IsEnum: true } => [.. Enum.GetValues(type).Cast<object>()],
        _ when type == typeof(string) => [name == "certificate" ? sender.Person.Pem : Text],
        _ when type == typeof(bool) => [true, false],
        _ when type == typeof(int) => [1, 1, 1, 2, 3, 4, 5, 30],
        _ when type == typeof(long) => [1L, 2L, 3L],
        _ when type == typeof(Rational) => [new Rational(1, 1), new Rational(1, 1000)],
        _ when type == typeof(Money) => [.. source.Amounts.Select(yuan => (object)Money.FromYuan(yuan))],
        _ when type == typeof(Digest) => [Digest.OfUtf8("contract")],
        _ when type == typeof(PartyId) =>
            [.. Participant.Bidders.Select(one => (object)one.Party), Participant.Tenderee.Party],
        _ when type == typeof(DateOnly) => [.. Offsets(0, 0, 10, 150, -3, -20).Select(at => (object)BeijingDay.Of(at))],
        _ when type == typeof(DateTimeOffset) => [.. Times().Cast<object>()],
        _ when type != typeof(string) && type.IsAssignableTo(typeof(IDictionary)) => [],
        _ => null,
    };

    private IEnumerable<DateTimeOffset> Times() =>
    [
        source.Now.AddHours(1), source.Now.AddMinutes(10), source.Now.AddMinutes(16),
        OfficeHours.NightAfter(source.Now), .. Offsets(6, 15, 45, -1),
    ];

    private IEnumerable<DateTimeOffset> Offsets(params int[] days) => days.Select(one => source.Now.AddDays(one));

    private string LabelOf(object value) => value switch
    {
        PartyId party => Participant.BidderOf(party)?.Name ?? Participant.Tenderee.Name,
        Money amount => Choices.LabelOf(amount.Fen / 100),
        DateOnly day => $"{day.DayNumber - BeijingDay.Of(source.Now).DayNumber}d",
        DateTimeOffset at when at == OfficeHours.NightAfter(source.Now) => Move.Night,
        DateTimeOffset at when (at - source.Now).Days == 0 => $"{(int)(at - source.Now).TotalMinutes}m",
        DateTimeOffset at => $"{(at - source.Now).Days}d",
        _ => Choices.LabelOf(value),
    };

    private sealed record Member(string Name, Type Type, bool IsOptional)
    {
        public static Member Of(string name, NullabilityInfo info) => new(
            JsonNamingPolicy.SnakeCaseLower.ConvertName(name),
            Nullable.GetUnderlyingType(info.Type) ?? info.Type,
            info.ReadState == NullabilityState.Nullable);
    }

    /// <summary>A record's constructor parameters, followed by its settable properties.</summary>
    private sealed record Shape(ConstructorInfo Constructor, PropertyInfo[] Properties, Member[] Members)
    {
        public static Shape? Of(Type type)
        {
            var constructor = type.GetConstructors().MaxBy(one => one.GetParameters().Length);
            if (constructor is null || type.Namespace?.StartsWith("Trading.", StringComparison.Ordinal) != true)
            {
                return null;
            }

            var (context, parameters) = (new NullabilityInfoContext(), constructor.GetParameters());
            var properties = type.GetProperties()
                .Where(one => one.SetMethod is { IsPublic: true } && parameters.All(other => other.Name != one.Name))
                .OrderBy(one => one.Name, StringComparer.Ordinal).ToArray();
            return new(constructor, properties,
            [
                .. parameters.Select(one => Member.Of(one.Name!, context.Create(one))),
                .. properties.Select(one => Member.Of(one.Name, context.Create(one)) with
                {
                    IsOptional = !one.IsDefined(typeof(RequiredMemberAttribute)),
                }),
            ]);
        }

        public object?[] Read(object made) =>
        [
            .. Constructor.GetParameters().Select(one => made.GetType().GetProperty(one.Name!)!.GetValue(made)),
            .. Properties.Select(one => one.GetValue(made)),
        ];

        public object Create(object?[] values)
        {
            var parameters = Members.Length - Properties.Length;
            var made = Constructor.Invoke(values[..parameters]);
            foreach (var (property, value) in Properties.Zip(values[parameters..]).Where(one => one.Second is not null))
            {
                property.SetValue(made, value);
            }

            return made;
        }
    }
}
