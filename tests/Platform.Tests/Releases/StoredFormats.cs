using System.Collections;
using System.Reflection;
using System.Security.Cryptography;

namespace Actors.Platform.Tests.Releases;

/// <summary>
/// Lists the names and formats on which stored data depends, as <c>key = value</c> lines: reminders,
/// grain state, JSON columns, enum values and schema scripts.
/// </summary>
internal static class StoredFormats
{
    private const BindingFlags AllMemberFlags =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Type[] s_productTypes =
    [
        .. ProductAssemblies
            .All.Except(ProductAssemblies.Api)
            .SelectMany(assembly => assembly.GetTypes())
            .Where(type => type.Namespace?.StartsWith("Actors", StringComparison.Ordinal) is true),
    ];

    private static readonly object[] s_sampleScalars =
    [
        true,
        (byte)7,
        (short)7,
        7,
        7u,
        7L,
        7ul,
        7.5,
        "text",
        Guid.AllBitsSet,
        DateTimeOffset.UnixEpoch,
        DateTime.UnixEpoch,
        TimeSpan.FromHours(7),
        new DateOnly(2026, 7, 14),
        new TimeOnly(7, 30),
        new ReadOnlyMemory<byte>([7]),
        new Uri("https://example.org/"),
    ];

    /// <summary>The types of grain state and of JSON columns, each with the serializer options that write it.</summary>
    private static readonly Dictionary<string, (Type Type, JsonSerializerOptions Options)> s_storedTypes = new(
        from parameter in s_productTypes
            .SelectMany(type => type.GetConstructors())
            .SelectMany(constructor => constructor.GetParameters())
        let state = parameter.GetCustomAttribute<PersistentStateAttribute>()
        where state is not null
        select KeyValuePair.Create(
            $"stored {state.StateName}",
            (parameter.ParameterType.GetGenericArguments()[0], GetSerializerOptions(typeof(JsonStateSerializer)))
        )
    )
    {
        ["stored row admission-state"] = (typeof(AdmissionState), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row entry-terms"] = (typeof(EntryTerms), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row counts"] = (typeof(CountChange), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row conflicts"] = (typeof(ConflictChange), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row past-terms"] = (typeof(PastTicketTerms), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row text"] = (typeof(TextPair), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row conference"] = (typeof(MeetingEndedPayload), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row bbb-server"] = (typeof(BbbServerOptions), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row process"] = (typeof(Actors.Operations.ProcessInfo), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row dossier"] = (
            typeof(DossierStore).GetNestedType("Document", AllMemberFlags)!,
            GetSerializerOptions(typeof(DossierCodec))
        ),
        ["stored row permit"] = (typeof(Permit), GetSerializerOptions(typeof(DossierCodec))),
        ["stored row alert"] = (typeof(PermitAlert), GetSerializerOptions(typeof(DossierCodec))),
        ["stored row report"] = (typeof(MonthlyReport), GetSerializerOptions(typeof(DossierCodec))),
        ["stored row notification"] = (
            typeof(NotificationContent),
            GetSerializerOptions(typeof(NotificationContentCodec))
        ),
        ["stored row document-settings"] = (typeof(DocumentSettings), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row notified-device"] = (typeof(NotifiedDevice), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row role"] = (typeof(RoleAssignment), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row mail"] = (typeof(MailPayload), JsonSerializerOptions.Default),
    };

    /// <summary>Returns the formats of this build.</summary>
    public static SortedDictionary<string, string> DescribeCurrentBuild()
    {
        var lines = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var enums = s_productTypes.Where(type => type is { IsEnum: true, IsPublic: true }).ToHashSet();

        // A stored reminder holds its name and a grain ID, which contains the name of the grain's class.
        foreach (var grain in s_productTypes.Where(type => type.IsAssignableTo(typeof(IRemindable))))
        {
            var reminders = grain
                .GetFields(AllMemberFlags)
                .Where(field => field.IsLiteral && field.Name.Contains("Reminder", StringComparison.Ordinal))
                .Select(field => field.GetRawConstantValue())
                .OfType<string>();
            foreach (var reminder in reminders)
            {
                lines.Add($"reminder {grain.Name} {reminder}", reminder);
            }
        }

        foreach (var (key, (type, options)) in s_storedTypes)
        {
            lines.Add(key, JsonSerializer.Serialize(CreateSample(type, enums), type, options));
        }

        foreach (var member in enums.SelectMany(type => type.GetFields(BindingFlags.Public | BindingFlags.Static)))
        {
            var name = member
                .GetCustomAttribute<System.Text.Json.Serialization.JsonStringEnumMemberNameAttribute>()
                ?.Name
                ?? member.Name;
            lines.Add($"enum {member.DeclaringType!.FullName} {name}", $"{member.GetRawConstantValue()}");
        }

        var scripts =
            from assembly in s_productTypes.Select(type => type.Assembly).Distinct()
            from name in assembly.GetManifestResourceNames()
            where name.StartsWith("schema/", StringComparison.Ordinal)
            select (assembly, name);
        foreach (var (assembly, name) in scripts)
        {
            using var script = assembly.GetManifestResourceStream(name)!;
            lines.Add($"script {name}", Convert.ToHexStringLower(SHA256.HashData(script))[..16]);
        }

        return lines;
    }

    /// <summary>Returns the incompatibilities between this build and the given release's formats.</summary>
    public static IEnumerable<string> FindBreakingChanges(SortedDictionary<string, string> released)
    {
        var current = DescribeCurrentBuild();
        foreach (var (key, old) in released)
        {
            if (!current.TryGetValue(key, out var value))
            {
                yield return $"{key} is gone.";
            }
            else if (s_storedTypes.TryGetValue(key, out var stored))
            {
                var roundTripped = JsonSerializer.SerializeToNode(
                    JsonSerializer.Deserialize(old, stored.Type, stored.Options),
                    stored.Type,
                    stored.Options
                );
                foreach (var lost in FlattenValues(JsonNode.Parse(old)).Except(FlattenValues(roundTripped)))
                {
                    yield return $"{key} loses {lost} when it is read and written again.";
                }
            }
            else if (value != old)
            {
                yield return $"{key} was '{old}' and is '{value}'.";
            }
        }
    }

    private static IEnumerable<string> FlattenValues(JsonNode? node) =>
        node switch
        {
            null => [],
            JsonObject members => members.SelectMany(member => FlattenValues(member.Value)),
            JsonArray items => items.SelectMany(FlattenValues),
            _ => [$"{node.GetPath()}={node.ToJsonString()}"],
        };

    /// <summary>
    /// Creates an instance of the type with every member set to a non-default value. Adds each enum type that it uses
    /// to <paramref name="enums"/>.
    /// </summary>
    private static object CreateSample(Type type, HashSet<Type> enums)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        if (Array.Find(s_sampleScalars, type.IsInstanceOfType) is { } scalar)
        {
            return scalar;
        }

        if (type.IsEnum)
        {
            enums.Add(type);
            return Enum.GetValues(type).Cast<object>().Last();
        }

        if (type != typeof(byte[]) && type.IsAssignableTo(typeof(IEnumerable)))
        {
            var parts = Array.ConvertAll(type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments(), part =>
                CreateSample(part, enums)
            );
            object collection = parts is [var key, var item] ? new Dictionary<object, object> { [key] = item } : parts;
            return JsonSerializer.SerializeToNode(collection).Deserialize(type)!;
        }

        // This also works for byte[], whose constructor takes the length as its only parameter.
        var constructor = type.GetConstructors()[0];
        var value = constructor.Invoke([
            .. constructor.GetParameters().Select(parameter => CreateSample(parameter.ParameterType, enums)),
        ]);
        foreach (
            var property in type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
                .Where(property => property.CanWrite)
        )
        {
            property.SetValue(value, CreateSample(property.PropertyType, enums));
        }

        return value;
    }

    private static JsonSerializerOptions GetSerializerOptions(Type writer) =>
        (JsonSerializerOptions)
            writer
                .GetFields(AllMemberFlags)
                .Single(field => field.FieldType == typeof(JsonSerializerOptions))
                .GetValue(null)!;
}
