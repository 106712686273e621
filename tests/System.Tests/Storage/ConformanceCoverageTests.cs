using Actors.Silo.Tests.Storage;

namespace Actors.SystemTests.Storage;

[Trait("Category", "Gate")]
public sealed class ConformanceCoverageTests
{
    [Theory]
    [InlineData(typeof(SqliteHarness))]
    [InlineData(typeof(PostgresHarness))]
    public void EverySuite_HasASubclassForTheDatabase(Type harness)
    {
        var suites = typeof(StorageConformance<>).Assembly.GetTypes().Where(IsSuite).ToList();
        var testClasses = harness.Assembly.GetExportedTypes().Where(type => !type.IsAbstract).ToList();

        var missing = suites.Where(suite =>
            !testClasses.Exists(type => type.IsSubclassOf(suite.MakeGenericType(harness)))
        );

        Assert.NotEmpty(suites);
        Assert.Empty(missing);
    }

    private static bool IsSuite(Type type) =>
        type is { IsAbstract: true, BaseType.IsGenericType: true }
        && type.BaseType.GetGenericTypeDefinition() == typeof(StorageConformance<>);
}
