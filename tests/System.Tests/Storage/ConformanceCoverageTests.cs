namespace Actors.SystemTests.Storage;

[Trait("Category", "Gate")]
public sealed class ConformanceCoverageTests
{
    [Fact]
    public void EverySuite_HasASubclassForBothDatabases()
    {
        var types = typeof(PostgresHarness).Assembly.GetExportedTypes();
        var suites = types.Where(IsSuite).ToList();

        // The subclasses for SQLite are in other test projects.
        var sqliteSources = Directory
            .EnumerateDirectories(Repository.PathOf("tests"), "*.Tests")
            .SelectMany(project => Directory.EnumerateFiles(project, "*Tests.cs", SearchOption.AllDirectories))
            .Select(File.ReadAllText)
            .ToList();

        Assert.NotEmpty(suites);
        Assert.All(suites, suite =>
        {
            var onPostgres = suite.MakeGenericType(typeof(PostgresHarness));
            var onSqlite = $": {suite.Name.Split('`')[0]}<{nameof(SqliteHarness)}>";
            Assert.Contains(types, type => !type.IsAbstract && type.IsSubclassOf(onPostgres));
            Assert.Contains(sqliteSources, source => source.Contains(onSqlite, StringComparison.Ordinal));
        });
    }

    private static bool IsSuite(Type type) =>
        type is { IsAbstract: true, BaseType.IsGenericType: true }
        && type.BaseType.GetGenericTypeDefinition() == typeof(StorageConformance<>);
}
