using System.Collections;
using System.Reflection;
using System.Security.Cryptography;

namespace Actors.Grains.Tests.Releases;

/// <summary>
/// Lists everything that must stay compatible between versions, as <c>key = value</c> lines: grain methods, their
/// arguments, stored state and the database schema.
/// </summary>
internal static class CompatibilityContracts
{
    private const BindingFlags AllMemberFlags =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Type[] s_productTypes =
    [
        .. new[] { "Infrastructure", "GrainInterfaces", "Grains", "Silo" }
            .SelectMany(name => Assembly.Load($"Actors.{name}").GetTypes())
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
        ["stored row mail"] = (typeof(MailPayload), JsonSerializerOptions.Default),
    };

    /// <summary>Returns the contracts of this build.</summary>
    public static SortedDictionary<string, string> DescribeCurrentBuild()
    {
        var lines = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var enums = s_productTypes.Where(type => type is { IsEnum: true, IsPublic: true }).ToHashSet();
        foreach (
            var contract in s_productTypes.Where(type => type.IsInterface && type.IsAssignableTo(typeof(IAddressable)))
        )
        {
            lines.Add(
                $"version {GetContractName(contract)}",
                $"{contract.GetCustomAttribute<Orleans.CodeGeneration.VersionAttribute>()?.Version ?? 0}"
            );
            foreach (
                var method in contract
                    .GetInterfaces()
                    .Intersect(s_productTypes)
                    .Append(contract)
                    .SelectMany(type => type.GetMethods())
            )
            {
                var parameters = string.Join(
                    ", ",
                    method.GetParameters().Select(parameter => GetContractName(parameter.ParameterType))
                );
                lines.Add(
                    $"call {GetContractName(contract)} {GetContractName(method)}",
                    $"({parameters}) {GetContractName(method.ReturnType)}"
                );
            }

            // A grain class must keep its name, because the name is part of the grain IDs that reminders store.
            foreach (
                var grain in s_productTypes.Where(type =>
                    type.IsAssignableTo(contract) && type.IsSubclassOf(typeof(Grain))
                )
            )
            {
                lines.Add($"grain {GetContractName(contract)} {grain.Name}", contract.FullName!);
            }
        }

        foreach (
            var type in s_productTypes.Where(type =>
                !type.IsEnum && type.IsDefined(typeof(GenerateSerializerAttribute), inherit: false)
            )
        )
        {
            lines.Add($"record {GetContractName(type)}", GetContractName(type.BaseType!));
            var parameters = type.GetConstructors()
                .FirstOrDefault()
                ?.GetParameters()
                .Select(parameter => parameter.Name)
                .ToList()
                ?? [];
            foreach (var property in type.GetProperties(AllMemberFlags | BindingFlags.DeclaredOnly))
            {
                var id = property.GetCustomAttribute<IdAttribute>()?.Id;
                if (id is not null || parameters.Contains(property.Name))
                {
                    var isRequired =
                        new NullabilityInfoContext().Create(property).ReadState is NullabilityState.NotNull
                        && property.PropertyType is { IsValueType: false } or { IsGenericType: true };
                    var requiredMark = isRequired ? "!" : "";
                    var number = id is null ? $"#{parameters.IndexOf(property.Name)}" : $"id{id}";
                    lines.Add(
                        $"member {GetContractName(type)} {number}",
                        $"{property.Name}: {GetContractName(property.PropertyType)}{requiredMark}"
                    );
                }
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

        foreach (
            var name in typeof(Schema)
                .Assembly.GetManifestResourceNames()
                .Where(name => name.StartsWith("schema/", StringComparison.Ordinal))
        )
        {
            using var script = typeof(Schema).Assembly.GetManifestResourceStream(name)!;
            lines.Add($"script {name}", Convert.ToHexStringLower(SHA256.HashData(script))[..16]);
        }

        return lines;
    }

    /// <summary>Returns the incompatibilities between this build and the given release's contracts.</summary>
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
            else if (
                key.StartsWith("version ", StringComparison.Ordinal) ? int.Parse(value) < int.Parse(old) : value != old
            )
            {
                yield return $"{key} was '{old}' and is '{value}'.";
            }
        }

        foreach (var key in current.Keys.Except(released.Keys))
        {
            switch (key.Split(' '))
            {
                case ["call", var contract, _]
                    when released.GetValueOrDefault($"version {contract}") == current[$"version {contract}"]:
                    yield return $"{key} is new: raise the interface's [Version], so that older silos never get it.";
                    break;
                case ["member", var type, _] when released.ContainsKey($"record {type}") && current[key].EndsWith('!'):
                    yield return $"{key} is new: make it nullable, since older processes do not send it.";
                    break;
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

    private static string GetContractName(MemberInfo member) =>
        member is Type { IsGenericType: true } generic
            ? $"{generic.Name.Split('`')[0]}<{string.Join(',', generic.GetGenericArguments().Select(GetContractName))}>"
            : member.GetCustomAttribute<AliasAttribute>(inherit: false)?.Alias ?? member.Name;

    private static JsonSerializerOptions GetSerializerOptions(Type writer) =>
        (JsonSerializerOptions)
            writer
                .GetFields(AllMemberFlags)
                .Single(field => field.FieldType == typeof(JsonSerializerOptions))
                .GetValue(null)!;
}
