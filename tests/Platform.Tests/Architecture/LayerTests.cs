using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Enforces the rules of docs/architecture.md that project references cannot express.</summary>
public sealed class LayerTests
{
    /// <summary>
    /// The capabilities (feature areas) in dependency order. A capability may depend only on those listed before it.
    /// Privacy comes first: it reaches the others only through the handlers and rules that they register.
    /// </summary>
    private static readonly string[] s_capabilities =
    [
        "Privacy",
        "Tallying",
        "Webhooks",
        "Notifications",
        "Meetings",
        "Permits",
        "Printing",
    ];

    private static readonly Assembly s_infrastructureAssembly = Assembly.Load("Actors.Infrastructure");
    private static readonly Assembly s_apiAssembly = Assembly.Load("Actors.Api");

    private static readonly Assembly[] s_productAssemblies =
    [
        s_infrastructureAssembly,
        Assembly.Load("Actors.GrainInterfaces"),
        Assembly.Load("Actors.Grains"),
        Assembly.Load("Actors.Silo"),
        s_apiAssembly,
    ];

    // Lazy, because test discovery also runs the static initializers.
    private static readonly Lazy<TypeDependency[]> s_dependencies = new(() =>
        [.. s_productAssemblies.SelectMany(TypeDependencies.Read)]
    );

    public static TheoryData<string> CapabilitiesExceptTheLast => [.. s_capabilities.SkipLast(1)];

    [Theory]
    [MemberData(nameof(CapabilitiesExceptTheLast))]
    public void Capability_InAnyLayer_DependsOnlyOnEarlierCapabilities(string capability)
    {
        var own = GetNamespacePattern([capability]);
        var later = GetNamespacePattern(s_capabilities.SkipWhile(name => name != capability).Skip(1));

        var dependencies = s_dependencies.Value.Where(dependency => own.IsMatch(dependency.Type)).ToList();

        Assert.NotEmpty(dependencies);
        Assert.DoesNotContain(dependencies, dependency => later.IsMatch(dependency.Uses));
    }

    [Fact]
    public void Infrastructure_DoesNotDependOnAnyCapability()
    {
        Assert.DoesNotContain(s_infrastructureAssembly.GetReferencedAssemblies(), reference =>
            IsProductAssembly(reference.Name)
        );
        var capabilities = GetNamespacePattern(s_capabilities);
        Assert.DoesNotContain(s_dependencies.Value, dependency =>
            dependency.Assembly == s_infrastructureAssembly && capabilities.IsMatch(dependency.Type)
        );
    }

    [Fact]
    public void Api_RunsNoSql()
    {
        var databaseAccess = CreatePattern(
            @"^(Actors\.Storage\.\w*Tables$|Dapper\.|(System\.Data|Npgsql|Microsoft\.Data)\.[\w.]*(Connection|Command|DataSource)$)"
        );

        var accesses = s_dependencies.Value.Where(dependency => databaseAccess.IsMatch(dependency.Uses)).ToList();

        Assert.NotEmpty(accesses);
        Assert.DoesNotContain(accesses, access => access.Assembly == s_apiAssembly);
    }

    [Fact]
    public void Internals_AreHiddenFromOtherProductAssemblies()
    {
        var friends = s_productAssemblies.SelectMany(assembly =>
            assembly.GetCustomAttributes<InternalsVisibleToAttribute>()
        );

        Assert.DoesNotContain(friends, friend => IsProductAssembly(friend.AssemblyName));
    }

    [Fact]
    public void EveryGrainMethod_IsMarkedIdempotentOrAtMostOnce()
    {
        var methods = s_productAssemblies
            .SelectMany(assembly => assembly.GetTypes())
            .Where(type => type.IsInterface && type.IsAssignableTo(typeof(IAddressable)))
            .Where(type => !type.IsAssignableTo(typeof(IGrainObserver)))
            .SelectMany(type => type.GetMethods())
            .ToList();

        Assert.NotEmpty(methods);
        Assert.All(methods, method =>
            Assert.True(
                method.IsDefined(typeof(IdempotentAttribute)) != method.IsDefined(typeof(AtMostOnceAttribute)),
                $"{method.DeclaringType!.Name}.{method.Name} needs either [Idempotent] or [AtMostOnce]."
            )
        );
    }

    private static Regex GetNamespacePattern(IEnumerable<string> capabilities) =>
        CreatePattern($@"^Actors\.(Api\.)?({string.Join('|', capabilities)})\.");

    private static Regex CreatePattern(string pattern) => new(pattern, RegexOptions.ExplicitCapture, Poll.Timeout);

    private static bool IsProductAssembly(string? name) =>
        s_productAssemblies.Any(assembly => assembly.GetName().Name == name);
}
