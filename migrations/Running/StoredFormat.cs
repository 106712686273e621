namespace Actors.Migrations;

/// <summary>How far along the chain a database is.</summary>
public sealed class StoredFormat
{
    private static readonly Version s_first = new(0, 0);

    private readonly HashSet<string> _journal;

    private StoredFormat(HashSet<string> journal, IEnumerable<Step> applied)
    {
        _journal = journal;
        Applied = [.. applied];
        Pending = [.. Chain.Steps.Except(Applied)];
    }

    /// <summary>The last release that changed the format, such as 2.1.</summary>
    public Version Release => Applied is [.., var last] ? last.Release : s_first;

    public bool IsCurrent => Pending.IsEmpty;

    /// <summary>Whether this is the first format, whose data folder had one database file, and which had no backups.</summary>
    public bool IsFirst => Applied.IsEmpty;

    internal ImmutableArray<Step> Applied { get; }

    internal ImmutableArray<Step> Pending { get; }

    private bool HasFormerJournal => _journal.All(FormerJournals.IsEntry);

    /// <summary>Reads the format, and changes nothing.</summary>
    /// <param name="connection">A connection to PostgreSQL or to <c>actors.db</c>.</param>
    /// <returns>Null if the database is new.</returns>
    /// <exception cref="InvalidDataException">The format is newer than this program, or not that of a release.</exception>
    public static StoredFormat? Read(DbConnection connection)
    {
        var database = new Database(connection);
        var journal = Journal.Read(database);
        if (journal.Count == 0)
        {
            return HasFirstFormat(database) ? new(journal, applied: []) : null;
        }

        if (journal.All(FormerJournals.IsEntry))
        {
            var format = new StoredFormat(journal, FormerJournals.ListApplied(journal));
            return format.IsFirst
                ? throw new InvalidDataException(
                    "An older version began to create this database, but never finished its first start. It was not "
                        + "modified. Use a new data folder or an empty database."
                )
                : format;
        }

        return journal.IsSubsetOf(Chain.Steps.Select(step => step.Id))
            ? new(journal, Chain.Steps.Where(step => journal.Contains(step.Id)))
            : throw CreateNewerException();
    }

    public static InvalidDataException CreateNewerException() =>
        new(
            "The database was written by a newer version of this program, and was not modified. Start that version, "
                + "or restore a backup from before the upgrade."
        );

    /// <summary>Returns whether a <c>state.db</c> is of the same upgrade as the tables that have this format.</summary>
    public bool Matches(DbConnection stateFile)
    {
        var journal = Journal.Read(new Database(stateFile));
        return HasFormerJournal ? journal.All(FormerJournals.IsEntry) : journal.SetEquals([Applied[^1].Id]);
    }

    /// <summary>Changes a PostgreSQL database so that a backup can copy its tables to SQLite.</summary>
    /// <param name="postgres">A connection with an open transaction, which the caller must not commit.</param>
    /// <returns>The format of the copy. The first has other tables on SQLite, so it becomes the next release's.</returns>
    public StoredFormat MakeCopyable(DbConnection postgres, IUpgradeHost host)
    {
        var data = new StoredData(postgres, host);
        if (Release == new Version(1, 0))
        {
            // SQLite has one counter for the scan log, which this column would freeze.
            data.Execute("UPDATE log_head SET final_place = NULL");
        }

        if (!IsFirst)
        {
            return this;
        }

        var next = Before("1.0/");
        foreach (var step in next.Applied)
        {
            step.Run(data);
        }

        return next;
    }

    /// <summary>Creates this format's empty tables, into which a backup copies those of PostgreSQL.</summary>
    /// <param name="connection">An empty database. On SQLite, an empty <c>state.db</c> is attached as <c>orleans</c>.</param>
    public void CreateTables(DbConnection connection, IUpgradeHost host)
    {
        var data = new StoredData(connection, host);
        foreach (var step in Applied.Where(step => !ReadsFirstFormat(step)))
        {
            step.Run(data);
        }

        Journal.Write(
            data,
            _journal.Where(entry => !entry.StartsWith("postgres/", StringComparison.Ordinal)),
            HasFormerJournal ? FormerJournals.GetStateEntry(Release) : Applied[^1].Id
        );
    }

    /// <summary>Returns the format just before the first step whose ID begins with a text, such as <c>2.3/</c>.</summary>
    internal static StoredFormat Before(string id)
    {
        var next = Chain.Steps.First(step => step.Id.StartsWith(id, StringComparison.Ordinal));
        var applied = Chain.Steps.TakeWhile(step => step != next).ToList();
        return new([.. applied.Select(step => step.Id)], applied);
    }

    /// <summary>The steps to 0.1 create that format's tables, and the rest of them need those of the first format.</summary>
    private static bool ReadsFirstFormat(Step step) =>
        step.Release == Chain.Steps[0].Release && !step.Name.StartsWith("100-tables", StringComparison.Ordinal);

    private static bool HasFirstFormat(Database database) =>
        database.IsPostgres ? database.HasTable("storage_version") : database.Scalar<long>("PRAGMA user_version") != 0;
}
