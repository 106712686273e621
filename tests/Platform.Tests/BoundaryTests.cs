using System.Reflection;

namespace Actors.Platform.Tests;

/// <summary>
/// Tests that grain arguments and results are immutable, because Orleans is configured not to copy them. Only records
/// of scalars, strings and immutable collections are allowed. Also tests that grain state round-trips through JSON.
/// </summary>
public sealed class BoundaryTests
{
    private static readonly Assembly[] s_assemblies = [.. ProductAssemblies.All.Except(ProductAssemblies.Api)];

    private static readonly HashSet<Type> s_scalarTypes =
    [
        typeof(bool),
        typeof(byte),
        typeof(short),
        typeof(int),
        typeof(uint),
        typeof(long),
        typeof(ulong),
        typeof(double),
        typeof(float),
        typeof(decimal),
        typeof(string),
        typeof(Guid),
        typeof(DateTime),
        typeof(DateTimeOffset),
        typeof(TimeSpan),
        typeof(DateOnly),
        typeof(TimeOnly),
        typeof(SiloAddress),
    ];

    public static TheoryData<string, Type> GrainCallTypes()
    {
        var data = new TheoryData<string, Type>();
        foreach (var method in GetGrainInterfaces().SelectMany(i => i.GetMethods()))
        {
            var parameters = method
                .GetParameters()
                .Select(p => p.ParameterType)
                .Where(t => t != typeof(CancellationToken));
            foreach (var type in parameters.Append(GetResultType(method)).OfType<Type>().Distinct())
            {
                data.Add($"{method.DeclaringType!.Name}.{method.Name}", type);
            }
        }

        return data;
    }

    public static TheoryData<string, Type> GrainStateTypes()
    {
        var data = new TheoryData<string, Type>();
        foreach (var grain in GetGrainClasses())
        {
            foreach (var parameter in grain.GetConstructors().SelectMany(c => c.GetParameters()))
            {
                if (parameter.GetCustomAttribute<PersistentStateAttribute>() is { } state)
                {
                    data.Add(state.StateName, parameter.ParameterType.GetGenericArguments()[0]);
                }
            }
        }

        return data;
    }

    [Fact]
    public void ProductAssemblies_ContainGrains()
    {
        Assert.NotEmpty(GetGrainInterfaces());
        Assert.NotEmpty(GetGrainClasses());
        Assert.NotEmpty(GrainStateTypes());
    }

    [Theory]
    [MemberData(nameof(GrainCallTypes))]
    public void GrainArgumentOrResultType_IsImmutable(string method, Type type) =>
        Assert.Null(FindMutabilityProblem(type, method, []));

    [Theory]
    [MemberData(nameof(GrainStateTypes))]
    public void StateClass_OfAGrain_IsSerializable(string name, Type type)
    {
        Assert.NotNull(type.GetCustomAttribute<GenerateSerializerAttribute>());
        Assert.NotNull(type.GetCustomAttribute<AliasAttribute>());
        Assert.Null(FindSerializationProblem(type, name, []));
    }

    [Fact]
    public void StateNames_OfAllGrains_AreUnique()
    {
        var names = GrainStateTypes().Select(row => row.Data.Item1).ToList();

        Assert.Equal(names.Distinct().Count(), names.Count);
    }

    private static IEnumerable<Type> GetGrainInterfaces() =>
        s_assemblies
            .SelectMany(a => a.GetTypes())
            .Where(t => t.IsInterface && typeof(IAddressable).IsAssignableFrom(t));

    private static IEnumerable<Type> GetGrainClasses() =>
        s_assemblies
            .SelectMany(a => a.GetTypes())
            .Where(t => t is { IsClass: true, IsAbstract: false } && typeof(Grain).IsAssignableFrom(t));

    private static Type? GetResultType(MethodInfo method) =>
        method.ReturnType.IsGenericType ? method.ReturnType.GetGenericArguments()[0] : null;

    private static string? FindMutabilityProblem(Type type, string path, HashSet<Type> seen)
    {
        if (Nullable.GetUnderlyingType(type) is { } inner)
        {
            return FindMutabilityProblem(inner, path, seen);
        }

        if (
            s_scalarTypes.Contains(type)
            || type.IsEnum
            || (type.IsInterface && typeof(IAddressable).IsAssignableFrom(type))
            || !seen.Add(type)
        )
        {
            return null;
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableDictionary<,>))
        {
            return FindMutabilityProblem(type.GenericTypeArguments[0], path, seen)
                ?? FindMutabilityProblem(type.GenericTypeArguments[1], path, seen);
        }

        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ImmutableArray<>))
        {
            return FindMutabilityProblem(type.GetGenericArguments()[0], $"{path}[]", seen);
        }

        if (
            type.GetCustomAttribute<GenerateSerializerAttribute>() is null
            || type.GetCustomAttribute<AliasAttribute>() is null
        )
        {
            return $"{path}: {type} has no [GenerateSerializer] with [Alias].";
        }

        if (type.GetCustomAttribute<ImmutableAttribute>() is null)
        {
            return $"{path}: {type} is not [Immutable].";
        }

        foreach (var property in GetSerializedProperties(type))
        {
            if (
                property.SetMethod is { } setter
                && !setter.ReturnParameter.GetRequiredCustomModifiers().Any(m => m.Name == "IsExternalInit")
            )
            {
                return $"{path}.{property.Name} can be set.";
            }

            if (FindMutabilityProblem(property.PropertyType, $"{path}.{property.Name}", seen) is { } reason)
            {
                return reason;
            }
        }

        return null;
    }

    // Returns why a type is not allowed in stored grain state, or null if it is allowed. It reports collection types
    // that cannot be deserialized, and properties that are initialized to a non-default value.
    private static string? FindSerializationProblem(Type type, string path, HashSet<Type> seen)
    {
        if (Nullable.GetUnderlyingType(type) is { } inner)
        {
            return FindSerializationProblem(inner, path, seen);
        }

        if (s_scalarTypes.Contains(type) || type == typeof(byte[]) || type.IsEnum || !seen.Add(type))
        {
            return null;
        }

        if (
            type.Namespace is "System.Collections.Frozen" or "System.Collections.ObjectModel"
            || (
                type.Namespace == "System.Collections.Immutable"
                && type.GetGenericTypeDefinition() != typeof(ImmutableArray<>)
            )
        )
        {
            return $"{path} is a {type.Name}, which cannot be deserialized.";
        }

        if (type.IsGenericType || type.IsArray)
        {
            var parts = type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments();
            return parts
                .Select(part => FindSerializationProblem(part, $"{path}[]", seen))
                .FirstOrDefault(reason => reason is not null);
        }

        var instance = type.GetConstructor(Type.EmptyTypes) is { } constructor ? constructor.Invoke(null) : null;
        foreach (var property in GetSerializedProperties(type))
        {
            if (
                instance is not null
                && property.SetMethod is not null
                && !IsDefaultOrEmpty(property.GetValue(instance), property.PropertyType)
            )
            {
                return $"{path}.{property.Name} is initialized to a non-default value.";
            }

            if (FindSerializationProblem(property.PropertyType, $"{path}.{property.Name}", seen) is { } reason)
            {
                return reason;
            }
        }

        return null;
    }

    private static IEnumerable<PropertyInfo> GetSerializedProperties(Type type) =>
        type.GetProperties(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance)
            .Where(property => property.GetCustomAttribute<IdAttribute>() is not null);

    private static bool IsDefaultOrEmpty(object? value, Type type) =>
        value switch
        {
            null => true,
            string text => text.Length == 0,
            System.Collections.ICollection collection when !type.IsValueType => collection.Count == 0,
            _ when type.IsValueType => value.Equals(Activator.CreateInstance(type)),
            _ => ReferenceEquals(value, type.GetProperty("None")?.GetValue(null)),
        };
}
