using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Enforces the rules of docs/architecture.md that project references cannot express.</summary>
public sealed class LayerTests
{
    private static readonly Assembly s_grainInterfaces = typeof(IWatchedGrain).Assembly;

    public static TheoryData<string> ModuleNames => [.. ApiModules.All.Select(ProductAssemblies.GetFolderName)];

    /// <summary>All modules share one assembly of grain interfaces, so the compiler cannot check this.</summary>
    [Theory]
    [MemberData(nameof(ModuleNames))]
    public void Module_InAnyLayer_UsesOnlyTheGrainInterfacesOfModulesThatItReferences(string module)
    {
        string[] allowed = [module, .. ListReferencedFolders(module)];

        var dependencies = ListDependenciesOnModules().Where(dependency => FindOwner(dependency) == module).ToList();

        Assert.NotEmpty(dependencies);
        Assert.DoesNotContain(dependencies, dependency =>
            !allowed.Contains(ProductAssemblies.FindModule(dependency.Uses), StringComparer.Ordinal)
        );
    }

    [Fact]
    public void SharedCode_ExceptTheHosts_UsesNoTypeOfAModule()
    {
        Assert.DoesNotContain(ListDependenciesOnModules(), dependency =>
            dependency.Assembly.EntryPoint is null && FindOwner(dependency) is null
        );
    }

    [Fact]
    public void Api_RunsNoSql()
    {
        var databaseAccess = CreatePattern(
            @"^(Actors\.Storage\.\w*Tables$|Dapper\.|(System\.Data|Npgsql|Microsoft\.Data)\.[\w.]*(Connection|Command|DataSource)$)"
        );

        var accesses = CompiledCode.Dependencies.Where(dependency => databaseAccess.IsMatch(dependency.Uses)).ToList();

        Assert.NotEmpty(accesses);
        Assert.DoesNotContain(accesses, access => ProductAssemblies.Api.Contains(access.Assembly));
    }

    [Fact]
    public void Internals_AreHiddenFromOtherProductAssemblies()
    {
        var friends = ProductAssemblies.All.SelectMany(assembly =>
            assembly.GetCustomAttributes<InternalsVisibleToAttribute>()
        );

        Assert.DoesNotContain(friends, friend => IsProductAssembly(friend.AssemblyName));
    }

    [Fact]
    public void EveryGrainMethod_IsMarkedIdempotentOrAtMostOnce()
    {
        var methods = ProductAssemblies
            .All.SelectMany(assembly => assembly.GetTypes())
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

    private static IEnumerable<TypeDependency> ListDependenciesOnModules() =>
        CompiledCode.Dependencies.Where(dependency => ProductAssemblies.FindModule(dependency.Uses) is not null);

    /// <summary>Returns the module of the type that has the dependency, or null for shared code.</summary>
    private static string? FindOwner(TypeDependency dependency)
    {
        if (dependency.Assembly == s_grainInterfaces)
        {
            return ProductAssemblies.FindModule(dependency.Type);
        }

        return ApiModules
            .All.Where(module =>
                dependency.Assembly == module.GetType().Assembly
                || dependency.Assembly == module.Grains.GetType().Assembly
            )
            .Select(ProductAssemblies.GetFolderName)
            .SingleOrDefault();
    }

    /// <summary>Reads the project files, because the compiler drops a reference whose types are not used.</summary>
    private static IEnumerable<string> ListReferencedFolders(string module) =>
        from layer in (string[])["grains", "api"]
        from project in Directory.EnumerateFiles(Repository.PathOf($"{layer}/{module}"), "*.csproj")
        from reference in XDocument.Load(project).Descendants("ProjectReference")
        from folder in ((string?)reference.Attribute("Include") ?? "").Split('/')
        select folder;

    private static Regex CreatePattern(string pattern) => new(pattern, RegexOptions.ExplicitCapture, Poll.Timeout);

    private static bool IsProductAssembly(string? name) =>
        ProductAssemblies.All.Any(assembly => assembly.GetName().Name == name);
}
