namespace Actors.Api.Tests.Architecture;

/// <summary>
/// Checks that only migrations and backups query <c>grain_state</c>, the table in which Orleans stores grain state.
/// </summary>
public sealed class GrainStateTests
{
    private static readonly string[] s_productFolders = ["infrastructure", "grain-interfaces", "grains", "silo", "api"];

    [Fact]
    public void GrainStateTable_IsReferencedOnlyByMigrationsAndBackups()
    {
        Assert.Equal(
            ["GrainStateReader.cs", "SecretConverter.cs", "SqliteSnapshot.cs"],
            FindFilesContaining("grain_state")
        );
    }

    [Fact]
    public void GrainStateReader_InProductCode_IsUsedOnlyByMigrations()
    {
        var others = FindFilesContaining("GrainStateReader")
            .Where(file => !file.EndsWith("Migration.cs", StringComparison.Ordinal));

        Assert.Equal(["GrainStateReader.cs", "StorageServiceCollectionExtensions.cs"], others);
    }

    private static string[] FindFilesContaining(string text) =>
        [
            .. s_productFolders
                .Select(folder => Repository.PathOf(folder))
                .SelectMany(folder => Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories))
                .Where(file => File.ReadAllText(file).Contains(text, StringComparison.OrdinalIgnoreCase))
                .Select(file => Path.GetFileName(file))
                .Order(StringComparer.Ordinal),
        ];
}
