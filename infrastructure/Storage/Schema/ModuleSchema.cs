using System.Reflection;

namespace Actors.Storage;

/// <summary>Describes a module's tables for migrations, backups and restores.</summary>
/// <param name="Name">The name of the script that creates the module's tables, without <c>.sql</c>.</param>
/// <param name="Assembly">The assembly that embeds the script.</param>
public sealed record ModuleSchema(string Name, Assembly Assembly)
{
    /// <summary>What an upgrade can ask the module to derive again. They run in this order.</summary>
    public IReadOnlyList<Rebuild> Rebuilds { get; init; } = [];

    /// <summary>Where the module keeps uploaded files. At most one module can have uploads.</summary>
    public UploadStorage? Uploads { get; init; }

    /// <summary>
    /// SQLite statements that a restore runs on the unpacked backup, in the transaction that adds the later erasures to
    /// the table <c>erasure</c>.
    /// </summary>
    public string? AfterRestoredErasuresSql { get; init; }

    /// <summary>The withdrawals that a restore keeps from the database that it replaces.</summary>
    public IReadOnlyList<RestoreKind> Withdrawals { get; init; } = [];

    /// <summary>
    /// The records whose loss a restore reports. They are counted after the withdrawals were applied.
    /// </summary>
    public IReadOnlyList<RestoreKind> Losses { get; init; } = [];
}
