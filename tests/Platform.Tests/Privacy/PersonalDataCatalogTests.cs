using System.Reflection;
using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Privacy;

/// <summary>Checks that <see cref="PersonalDataCatalog"/> and the privacy guide keep up with the storage.</summary>
public sealed partial class PersonalDataCatalogTests
{
    /// <summary>The only table that no migration script creates.</summary>
    private const string MigrationJournal = "schemaversions";

    [GeneratedRegex(
        @"\b(?<verb>CREATE|DROP) TABLE (?:IF (?:NOT )?EXISTS )?(?<name>\w+)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex TableStatementPattern { get; }

    [Fact]
    public void Tables_OfBothDatabases_AreExactlyThoseDeclared()
    {
        var statements = Directory
            .EnumerateFiles(Repository.PathOf("infrastructure/Storage/Schema"), "*.sql", SearchOption.AllDirectories)
            .Concat(Directory.EnumerateFiles(Repository.PathOf("grains"), "*.sql", SearchOption.AllDirectories))
            .SelectMany(script => TableStatementPattern.Matches(File.ReadAllText(script)))
            .ToLookup(
                match => match.Groups["verb"].Value,
                match => match.Groups["name"].Value.ToLowerInvariant(),
                StringComparer.OrdinalIgnoreCase
            );
        var tables = statements["CREATE"].Except(statements["DROP"]);

        AssertDeclared(PersonalDataCatalog.Tables, [MigrationJournal, .. tables]);
    }

    [Fact]
    public void GrainStates_OfAllGrains_AreExactlyThoseDeclared()
    {
        var names =
            from type in ProductAssemblies.Types
            from constructor in type.GetConstructors()
            from parameter in constructor.GetParameters()
            from state in parameter.GetCustomAttributes<PersistentStateAttribute>()
            select state.StateName;

        AssertDeclared(PersonalDataCatalog.GrainStates, [.. names]);
    }

    [Fact]
    public void Inventory_NamesEveryPersonalTableAndGrainState()
    {
        var inventory = File.ReadAllText(Repository.PathOf("docs/reference/personal-data.md"));

        Assert.Empty(
            from declaration in PersonalDataCatalog.Tables.Concat(PersonalDataCatalog.GrainStates)
            where declaration.Kind is not StorageKind.NotPersonal
            where !inventory.Contains($"`{declaration.Name}`", StringComparison.Ordinal)
            select declaration.Name
        );
    }

    private static void AssertDeclared(ImmutableArray<StorageDeclaration> declarations, List<string> existing)
    {
        var declared = declarations.Select(declaration => declaration.Name).ToList();
        Assert.Distinct(declared);
        Assert.Empty(
            existing
                .Except(declared)
                .Select(name => $"Declare {name} in a ModulePersonalData or in PersonalDataCatalog.")
        );
        Assert.Empty(declared.Except(existing).Select(name => $"{name} no longer exists."));
    }
}
