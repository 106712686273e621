namespace Actors.Platform.Tests.Architecture;

/// <summary>
/// Checks that only conversions and backups query <c>grain_state</c>, the table in which Orleans stores grain state.
/// </summary>
public sealed class GrainStateTests
{
    private static readonly string[] s_productFolders = ["infrastructure", "grain-interfaces", "grains", "silo", "api"];

    [Fact]
    public void GrainStateTable_IsReferencedOnlyByConversionsAndBackups()
    {
        Assert.Equal(
            ["ComparedTable.cs", "SecretConverter.cs", "SqliteSnapshot.cs"],
            FindFilesContaining("grain_state")
        );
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
