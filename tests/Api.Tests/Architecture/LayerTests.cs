using System.Reflection;
using System.Runtime.CompilerServices;
using ArchUnitNET.Loader;
using ArchUnitNET.xUnitV3;
using static ArchUnitNET.Fluent.ArchRuleDefinition;

namespace Actors.Api.Tests.Architecture;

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

    private static readonly ArchUnitNET.Domain.Architecture s_architecture = new ArchLoader()
        .LoadAssemblies(s_productAssemblies)
        .Build();

    public static TheoryData<string> CapabilitiesExceptTheLast => [.. s_capabilities.SkipLast(1)];

    [Theory]
    [MemberData(nameof(CapabilitiesExceptTheLast))]
    public void Capability_InAnyLayer_DependsOnlyOnEarlierCapabilities(string capability)
    {
        var later = s_capabilities.SkipWhile(name => name != capability).Skip(1);

        Types()
            .That()
            .ResideInNamespaceMatching(GetNamespacePattern([capability]))
            .Should()
            .NotDependOnAny(Types().That().ResideInNamespaceMatching(GetNamespacePattern(later)))
            .Because("capabilities must not form a cycle")
            .Check(s_architecture);
    }

    [Fact]
    public void Infrastructure_DoesNotDependOnAnyCapability()
    {
        Assert.DoesNotContain(s_infrastructureAssembly.GetReferencedAssemblies(), reference =>
            IsProductAssembly(reference.Name)
        );
        Types()
            .That()
            .ResideInAssembly(s_infrastructureAssembly)
            .Should()
            .NotResideInNamespaceMatching(GetNamespacePattern(s_capabilities))
            .Check(s_architecture);
    }

    [Fact]
    public void Api_RunsNoSql()
    {
        var databaseAccess = Types(includeReferenced: true)
            .That()
            .HaveFullNameMatching(
                @"^(Actors\.Storage\.\w*Tables$|Dapper\.|(System\.Data|Npgsql|Microsoft\.Data)\.[\w.]*(Connection|Command|DataSource)$)"
            );

        Types()
            .That()
            .ResideInAssembly(s_apiAssembly)
            .Should()
            .NotDependOnAny(databaseAccess)
            .Because("tables are accessed through the queries and commands of their capability")
            .Check(s_architecture);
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

    private static string GetNamespacePattern(IEnumerable<string> capabilities) =>
        $@"^Actors\.(Api\.)?({string.Join('|', capabilities)})($|\.)";

    private static bool IsProductAssembly(string? name) =>
        s_productAssemblies.Any(assembly => assembly.GetName().Name == name);
}
