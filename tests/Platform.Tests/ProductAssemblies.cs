using System.Reflection;

namespace Actors.Platform.Tests;

/// <summary>The product's assemblies, for checks that apply to all of its code.</summary>
internal static class ProductAssemblies
{
    public static IReadOnlyList<Assembly> All { get; } =
    [
        .. from file in Directory.EnumerateFiles(AppContext.BaseDirectory, "Actors.*.dll")
        let name = Path.GetFileNameWithoutExtension(file)
        where !name.EndsWith("Kit", StringComparison.Ordinal) && !name.EndsWith(".Tests", StringComparison.Ordinal)
        select Assembly.Load(name),
    ];

    /// <summary>The assemblies of the projects in <c>api/</c>.</summary>
    public static IReadOnlyList<Assembly> Api { get; } =
    [
        .. from project in Directory.EnumerateFiles(Repository.PathOf("api"), "*.csproj", SearchOption.AllDirectories)
        select Assembly.Load(Path.GetFileNameWithoutExtension(project)),
    ];

    public static IEnumerable<Type> Types => All.SelectMany(assembly => assembly.GetTypes());

    /// <summary>Returns the name of a module's folders, such as <c>Permits</c>.</summary>
    public static string GetFolderName(IApiModule module) => module.Grains.GetType().Namespace!.Split('.')[1];

    /// <summary>Returns the folder name of the module whose grain namespace contains a type, or null.</summary>
    public static string? FindModule(string typeName) =>
        typeName.Split('.') is ["Actors", var name, _, ..]
        && ApiModules.All.Any(module => GetFolderName(module) == name)
            ? name
            : null;
}
