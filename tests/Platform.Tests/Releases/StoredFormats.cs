using System.Collections;
using System.Reflection;

namespace Actors.Platform.Tests.Releases;

/// <summary>
/// Lists the names and formats on which stored data depends, as <c>key = value</c> lines: reminders,
/// grain state, JSON columns and enum values.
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
        ListGrainStates().Concat(ListModuleColumns())
    )
    {
        ["stored row process"] = (typeof(Actors.Operations.ProcessInfo), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row role"] = (typeof(RoleAssignment), GetSerializerOptions(typeof(ColumnTypes))),
        ["stored row mail"] = (typeof(MailPayload), JsonSerializerOptions.Default),
    };

    /// <summary>Returns the formats of this build.</summary>
    public static SortedDictionary<string, string> DescribeCurrentBuild()
    {
        var lines = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var enums = s_productTypes.Where(type => type is { IsEnum: true, IsPublic: true }).ToHashSet();

        // A stored reminder holds its name and a grain ID, which contains the grain's type.
        foreach (
            var grain in s_productTypes.Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(IRemindable)))
        )
        {
            var reminders = grain
                .GetFields(AllMemberFlags | BindingFlags.FlattenHierarchy)
                .Where(field => field.IsLiteral && field.Name.Contains("Reminder", StringComparison.Ordinal))
                .Select(field => field.GetRawConstantValue())
                .OfType<string>();
            foreach (var reminder in reminders)
            {
                lines.Add($"reminder {GetGrainType(grain)} {reminder}", reminder);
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
            lines.Add($"enum {GetNameInModule(member.DeclaringType!)} {name}", $"{member.GetRawConstantValue()}");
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

    /// <summary>Returns the module that a format belongs to, or null for the platform.</summary>
    public static string? FindModule(string key)
    {
        var words = key.Split(' ');
        var type = words[0] switch
        {
            "stored" => s_storedTypes[key].Type,
            "reminder" => s_productTypes.First(grain =>
                grain.IsSubclassOf(typeof(Grain)) && GetGrainType(grain) == words[1]
            ),
            _ => s_productTypes.FirstOrDefault(type => type.IsEnum && GetNameInModule(type) == words[1]),
        };
        return ProductAssemblies.FindModule(type?.FullName ?? "");
    }

    /// <summary>Without the attribute, Orleans derives a grain's type from the name of its class.</summary>
    private static string GetGrainType(Type grain) =>
        grain.GetCustomAttribute<GrainTypeAttribute>()?.GetGrainType(services: null!, grain).ToString()
        ?? grain.Name[..^nameof(Grain).Length].ToLowerInvariant();

    /// <summary>Leaves out the area of a module, because namespaces are not stored.</summary>
    private static string GetNameInModule(Type type) =>
        ProductAssemblies.FindModule(type.FullName!) is { } module
            ? $"Actors.{module}{type.FullName![type.Namespace!.Length..]}"
            : type.FullName!;

    private static IEnumerable<KeyValuePair<string, (Type, JsonSerializerOptions)>> ListGrainStates() =>
        from parameter in s_productTypes
            .SelectMany(type => type.GetConstructors())
            .SelectMany(constructor => constructor.GetParameters())
        let state = parameter.GetCustomAttribute<PersistentStateAttribute>()
        where state is not null
        select KeyValuePair.Create(
            $"stored {state.StateName}",
            (parameter.ParameterType.GetGenericArguments()[0], GetSerializerOptions(typeof(JsonStateSerializer)))
        );

    private static IEnumerable<KeyValuePair<string, (Type, JsonSerializerOptions)>> ListModuleColumns() =>
        from module in ModuleFacts.All
        from column in module.JsonColumns
        select KeyValuePair.Create($"stored row {column.Name}", (column.Type, GetSerializerOptions(column.Writer)));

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
