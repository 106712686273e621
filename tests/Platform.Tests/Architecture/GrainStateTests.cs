using System.Reflection;

namespace Actors.Platform.Tests.Architecture;

/// <summary>
/// Checks that a grain's state is written by the grain, and that only conversions and backups query <c>grain_state</c>,
/// the table in which Orleans stores it.
/// </summary>
public sealed class GrainStateTests
{
    private static readonly string[] s_productFolders = ["infrastructure", "grain-interfaces", "grains", "silo", "api"];

    [Fact]
    public void GrainStateTable_IsReferencedOnlyByConversionsAndBackups()
    {
        Assert.Equal(
            ["ComparedTable.cs", "SecretConverter.cs", "SqliteSnapshot.cs", "SqliteUpgrade.cs"],
            FindFilesContaining("grain_state")
        );
    }

    [Fact]
    public void PersistentState_IsHeldOnlyByGrains()
    {
        var holders =
            from type in ProductAssemblies.Types
            where !type.IsNested && !type.IsSubclassOf(typeof(Grain))
            from field in type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            where
                field.FieldType.IsGenericType
                && field.FieldType.GetGenericTypeDefinition() == typeof(IPersistentState<>)
            select type.Name;

        Assert.Empty(holders);
    }

    /// <summary>The one exception stores a campaign's stage, which must outlive the grain's state.</summary>
    [Fact]
    public void WriteOrDeactivate_IsCalledOnlyByGrains()
    {
        var callers = FindFilesContaining(nameof(GrainStateExtensions.WriteOrDeactivateAsync))
            .Where(file => !file.EndsWith("Grain.cs", StringComparison.Ordinal));

        Assert.Equal(["GrainStateExtensions.cs", "LifecycleTracker.cs"], callers);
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
