using System.Xml.Linq;

namespace Actors.Platform.Tests.Architecture;

/// <summary>
/// Checks that only a table's owner writes it, and that only the owner and the code above it read it.
/// </summary>
public sealed class TableOwnerTests
{
    private const string Tallying = "grains/Tallying";

    /// <summary>The files and folders that may use the tables of other owners, with the reason.</summary>
    private static readonly (string Path, string Reason)[] s_exceptions =
    [
        ("infrastructure/Storage/Backup/", "It copies all tables, and cleans the copy."),
        ("infrastructure/Storage/Restore/", "It edits the unpacked backup, on which no store runs."),
        ("infrastructure/Storage/Secrets/SecretColumns.cs", "A change of the key converts all secrets at startup."),
        ("grains/Permits/Schema/PermitsRestoreKinds.cs", "It edits the unpacked backup."),
        ("grains/Tallying/Privacy/Restore/TallyingRestoreKinds.cs", "It edits the unpacked backup."),
        ("grains/Tallying/Privacy/Restore/TicketWithdrawals.cs", "It edits the unpacked backup."),
    ];

    private static readonly Dictionary<string, string?> s_owners = TableOwners.Read();

    private static readonly List<TableUse> s_uses = TableUseFinder.Find(s_owners.Keys, ReadSources());

    [Fact]
    public void Table_HasAnOwner()
    {
        Assert.NotEmpty(s_owners);
        AssertNone(
            from table in s_owners
            where !IsOwner(table.Value)
            select $"{table.Key} needs a line such as '-- Owner: grains/Tallying/Events' above its CREATE TABLE."
        );
    }

    [Fact]
    public void Table_IsWrittenOnlyByItsOwner()
    {
        Assert.Contains(s_uses, use => use.IsWrite);
        AssertNone(
            from use in s_uses
            where use.IsWrite && !IsAllowed(use) && !IsExcepted(use)
            select $"{use.File} writes {use.Table}. Ask its owner, {s_owners[use.Table]}, for a SqlStatement."
        );
    }

    [Fact]
    public void Table_IsReadOnlyByItsOwnerAndFromAbove()
    {
        Assert.Contains(s_uses, use => !use.IsWrite);
        AssertNone(
            from use in s_uses
            where !use.IsWrite && !IsAllowed(use) && !IsExcepted(use)
            select $"{use.File} reads {use.Table}, but is not above its owner, {s_owners[use.Table]}."
        );
    }

    [Fact]
    public void Exception_IsStillNeeded()
    {
        var violations = s_uses.FindAll(use => !IsAllowed(use));

        AssertNone(
            from exception in s_exceptions
            where !violations.Exists(use => use.File.StartsWith(exception.Path, StringComparison.Ordinal))
            select $"{exception.Path} follows the rules now. Remove its exception ({exception.Reason})."
        );
    }

    [Theory]
    [InlineData("\"SELECT 1 FROM a JOIN mail q\"", "read mail")]
    [InlineData("\"SELECT 1 FROM a, tally_event e\"", "read tally_event")]
    [InlineData("\"DELETE FROM \"\n    + $\"mail WHERE {x}\"", "write mail")]
    [InlineData("\"update tally_event set gate = NULL\"", "write tally_event")]
    [InlineData("new AppendBatch(counter, \"tally_event\")", "write tally_event")]
    [InlineData("var rows = \"FROM mail q\"; Run($\"DELETE {rows}\")", "read mail, write mail")]
    [InlineData("$\"INSERT INTO {Owner.Table} VALUES (1)\"", "write mail")]
    [InlineData("$\"SELECT 1 FROM {Owner.Table}\"", "read mail")]
    [InlineData("$\"{Owner.ClearSql} AND id = 1\"", "write tally_event")]
    [InlineData("owner.BuildSql(\"id = 1\")", "write tally_event")]
    [InlineData("$\"DELETE FROM tally_{name}\"", "write tally_event")]
    [InlineData("$\"SELECT {Rules.IsOld(\"tally_event\")}\"", "read tally_event")]
    [InlineData("owner.Clear(id)", "")]
    [InlineData("// DELETE FROM mail\nL(\"Send a mail\", json[\"tally_event\"])", "")]
    public void Finder_OtherWaysToNameATable_FindsTheUse(string code, string expected)
    {
        const string Owner = """
            internal sealed class Owner
            {
                public const string Table = "mail";
                public const string ClearSql = "DELETE FROM tally_event WHERE TRUE";

                public string BuildSql(string condition) =>
                    $"{ClearSql} AND {condition}";

                public SqlStatement Clear(int id) => new(BuildSql("id = @id"), new { id });
            }
            """;
        Dictionary<string, string> sources = new(StringComparer.Ordinal) { ["Owner.cs"] = Owner, ["User.cs"] = code };

        var uses =
            from use in TableUseFinder.Find(["mail", "tally_event"], sources)
            where use.File == "User.cs"
            orderby use.IsWrite
            select $"{(use.IsWrite ? "write" : "read")} {use.Table}";

        Assert.Equal(expected, string.Join(", ", uses));
    }

    private static void AssertNone(IEnumerable<string> problems)
    {
        var all = problems.Order(StringComparer.Ordinal).ToList();
        Assert.True(all.Count == 0, string.Join('\n', all));
    }

    /// <summary>An owner is an area of Tallying, another module, or a folder of the platform.</summary>
    private static bool IsOwner(string? folder) =>
        folder is not null
        && Directory.Exists(Repository.PathOf(folder))
        && GetProject(folder) switch
        {
            Tallying => TallyingAreaTests.Areas.Any(area => folder == $"{Tallying}/{area}"),
            "infrastructure" or "grains/Platform" => folder != GetProject(folder),
            _ => folder == GetProject(folder),
        };

    private static bool IsExcepted(TableUse use) =>
        Array.Exists(s_exceptions, exception => use.File.StartsWith(exception.Path, StringComparison.Ordinal));

    private static bool IsAllowed(TableUse use)
    {
        // Table_HasAnOwner reports a table without an owner.
        if (s_owners[use.Table] is not { } owner || use.File.StartsWith($"{owner}/", StringComparison.Ordinal))
        {
            return true;
        }

        return !use.IsWrite && IsAbove(use.File, owner);
    }

    /// <summary>The folders of a platform project have no order, so they can read each other's tables.</summary>
    private static bool IsAbove(string file, string owner)
    {
        var project = GetProject(file);
        if (project != GetProject(owner))
        {
            return ListReferences(project).Contains(GetProject(owner), StringComparer.Ordinal);
        }

        return project != Tallying || GetRank(file) > GetRank(owner);
    }

    /// <summary>The grains are outside the areas, and rank above them.</summary>
    private static int GetRank(string path) =>
        TallyingAreaTests.Areas.IndexOf(path.Split('/')[2]) is >= 0 and var rank ? rank : int.MaxValue;

    /// <summary>Returns the folder of the project that contains a file or a folder.</summary>
    private static string GetProject(string path)
    {
        var folder = Repository.PathOf(path);
        return Directory.Exists(folder) && Directory.EnumerateFiles(folder, "*.csproj").Any()
            ? path
            : GetProject(path[..path.LastIndexOf('/')]);
    }

    /// <summary>Returns the folders of the projects that a project references, directly or not.</summary>
    private static IEnumerable<string> ListReferences(string project) =>
        from file in Directory.EnumerateFiles(Repository.PathOf(project), "*.csproj")
        from reference in XDocument.Load(file).Descendants("ProjectReference")
        let target = Path.Combine(Repository.PathOf(project), reference.Attribute("Include")!.Value)
        let direct = ToRelativePath(Path.GetDirectoryName(target)!)
        from folder in ListReferences(direct).Append(direct)
        select folder;

    private static Dictionary<string, string> ReadSources() =>
        ((string[])["infrastructure", "grains", "silo", "api"])
            .SelectMany(layer =>
                Directory.EnumerateFiles(Repository.PathOf(layer), "*.cs", SearchOption.AllDirectories)
            )
            .ToDictionary(ToRelativePath, File.ReadAllText, StringComparer.Ordinal);

    private static string ToRelativePath(string path) =>
        Path.GetRelativePath(Repository.PathOf(""), path).Replace('\\', '/');
}
