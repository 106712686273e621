namespace Actors.Storage;

/// <summary>
/// A table that a restore extracts from the database that it replaces. SQL finds the extract as <c>replaced.name</c>,
/// and the backup's table under its plain name. Declare each table once, and share it between kinds.
/// </summary>
/// <remarks>
/// An unreadable row has the backup's values in the extract, so a missing row has really been deleted. A column that
/// the replaced table lacks has its default value.
/// </remarks>
/// <param name="Key">The columns of a unique index, separated by commas.</param>
/// <param name="Columns">The other columns to extract.</param>
public sealed record ComparedTable(string Name, string Key, string Columns = "")
{
    internal const string StateTableName = "grain_state";

    /// <summary>
    /// The SQL condition for the rows to extract. It may use <c>@backupPosition</c>, the log position of the backup's
    /// time.
    /// </summary>
    public string Filter { get; init; } = "1 = 1";

    /// <summary>The name of the grain state, or null for a table.</summary>
    public string? StateName { get; private init; }

    /// <summary>The table that holds the rows. It differs from the name for a grain state or a setting.</summary>
    internal string Source { get; private init; } = Name;

    internal string[] KeyNames => SplitNames(Key);

    internal string[] ColumnNames => SplitNames($"{Key},{Columns}");

    /// <summary>Declares a grain state, for <see cref="RestoreComparison.ReadStatesAsync{T}"/>.</summary>
    public static ComparedTable ForState(string name) =>
        new($"state_{name.Replace('-', '_')}", "key", "payload")
        {
            StateName = name,
            Source = StateTableName,
            Filter = $"service = '{OrleansDatabase.ServiceId}' AND grain_type = '{name}' AND key_0 = 0 AND key_1 = 0",
        };

    /// <summary>Declares one value of the <see cref="SettingStore"/>.</summary>
    public static ComparedTable ForSetting(string name) =>
        new($"setting_{name.Replace('-', '_')}", "name", "value") { Source = "setting", Filter = $"name = '{name}'" };

    private static string[] SplitNames(string names) =>
        names.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
