using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Actors.Api.Tallying;

namespace Actors.Platform.Tests.Architecture;

/// <summary>
/// Checks the order of Tallying's areas. It holds across <c>grains</c> and <c>api</c>. The console is a layer above
/// both, with the same order. Code at the top of a layer assembles its areas, and so ranks above them.
/// </summary>
public sealed partial class TallyingAreaTests
{
    private const string ConsoleNamespace = "Actors.Api.StaffConsole.Tallying";

    private static readonly (string Folder, string Namespace)[] s_layers =
    [
        ("api/Tallying/Console", ConsoleNamespace),
        ("api/Tallying", "Actors.Api.Tallying"),
        ("grains/Tallying", "Actors.Tallying"),
    ];

    private static readonly Assembly[] s_assemblies =
    [
        typeof(TallyingGrainModule).Assembly,
        typeof(TallyingApiModule).Assembly,
    ];

    /// <summary>The names of the areas, lowest first.</summary>
    internal static List<string> Areas { get; } =
    [
        .. XDocument
            .Load(Repository.PathOf("grains/Tallying/Areas.props"))
            .Descendants("Using")
            .Select(import => import.Attribute("Include")!.Value.Split('.')[^1]),
    ];

    [GeneratedRegex(@"(?<!\w\.?)[A-Z]\w+\.[A-Z]\w+", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex MemberAccessPattern { get; }

    /// <summary>The module's entry point is exempt, because it also registers the console.</summary>
    [Fact]
    public void Area_UsesNoTypeOfAHigherArea()
    {
        var namespaces = ListTypes().ToDictionary(type => type.FullName!, type => type.Namespace!);

        AssertNoneLeadsUpwards(
            from use in CompiledCode.Dependencies
            where s_assemblies.Contains(use.Assembly) && use.Type != typeof(TallyingApiModule).FullName
            where namespaces.ContainsKey(use.Type) && namespaces.ContainsKey(use.Uses)
            select new Use(namespaces[use.Type], namespaces[use.Uses], $"{use.Type} uses {use.Uses}")
        );
    }

    /// <summary>
    /// The compiler copies constants, such as shared SQL, so only the source shows where they are used.
    /// </summary>
    [Fact]
    public void Area_UsesNoConstantOfAHigherArea()
    {
        var namespaces = ListTypes()
            .SelectMany(type => type.GetFields(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static))
            .Where(field => field.IsLiteral)
            .ToLookup(field => $"{field.DeclaringType!.Name}.{field.Name}", field => field.DeclaringType!.Namespace!);

        AssertNoneLeadsUpwards(
            from file in ListSourceFiles()
            from line in File.ReadLines(Repository.PathOf(file))
            where !line.TrimStart().StartsWith("//", StringComparison.Ordinal)
            from access in MemberAccessPattern.Matches(line)
            from declaring in namespaces[access.Value]
            select new Use(GetNamespace(file), declaring, $"{file} uses {access.Value}")
        );
    }

    [Fact]
    public void SourceFile_IsInTheNamespaceOfItsArea()
    {
        var namespaces = ListTypes().ToLookup(type => type.Name.Split('`')[0], type => type.Namespace!);

        Assert.All(ListSourceFiles(), file =>
        {
            var name = Path.GetFileName(file).Split('.')[0];
            Assert.True(!namespaces.Contains(name) || namespaces[name].Contains(GetNamespace(file)), file);
        });
    }

    /// <summary>The contracts share one namespace, so only their folders show the areas.</summary>
    [Fact]
    public void ContractFolder_IsNamedAfterAnArea()
    {
        var folders = Directory.GetDirectories(Repository.PathOf("grain-interfaces/Tallying"));

        Assert.NotEmpty(folders);
        Assert.All(folders, folder => Assert.Contains(Path.GetFileName(folder), Areas));
    }

    private static void AssertNoneLeadsUpwards(IEnumerable<Use> uses)
    {
        var all = uses.Distinct().ToList();
        var upward = all.FindAll(use => GetRank(use.To) > GetRank(use.From));

        Assert.NotEmpty(all);
        Assert.True(upward.Count == 0, string.Join('\n', upward.Select(use => use.Description)));
    }

    private static int GetRank(string name)
    {
        var isTop = s_layers.Any(layer => layer.Namespace == name);
        var rank = isTop ? Areas.Count : Areas.IndexOf(name.Split('.')[^1]);
        Assert.True(rank >= 0, $"{name} is not an area in grains/Tallying/Areas.props.");
        return name.StartsWith(ConsoleNamespace, StringComparison.Ordinal) ? Areas.Count + 1 + rank : rank;
    }

    /// <summary>Returns the namespace that a file must have. The subfolders of an area do not add to it.</summary>
    private static string GetNamespace(string file)
    {
        var (folder, name) = s_layers.First(layer => file.StartsWith($"{layer.Folder}/", StringComparison.Ordinal));
        return file[folder.Length..].Split('/') is ["", var area, _, ..] ? $"{name}.{area}" : name;
    }

    private static IEnumerable<Type> ListTypes() =>
        from type in s_assemblies.SelectMany(assembly => assembly.GetTypes())
        where !type.IsNested && type.Namespace?.StartsWith("Actors.", StringComparison.Ordinal) is true
        select type;

    private static IEnumerable<string> ListSourceFiles() =>
        from folder in (string[])["grains/Tallying", "api/Tallying"]
        from file in Directory.EnumerateFiles(Repository.PathOf(folder), "*", SearchOption.AllDirectories)
        where Path.GetExtension(file) is ".cs" or ".razor"
        select Path.GetRelativePath(Repository.PathOf(""), file).Replace('\\', '/');

    private sealed record Use(string From, string To, string Description);
}
