namespace Actors.Storage;

/// <summary>What the operator has chosen for a restore, and the settings that it needs.</summary>
public sealed class RestoreOptions
{
    /// <summary>Whether to accept an unencrypted backup even though a passphrase is configured.</summary>
    public bool AllowUnencrypted { get; init; }

    /// <summary>Erasures that a restore applies again, in addition to those that it finds in its target.</summary>
    public IReadOnlyList<KnownErasure> AdditionalErasures { get; init; } = [];

    /// <summary>The list of erasures beside the backup, which a restore also applies if it exists, or null.</summary>
    public string? ErasuresBesideBackup { get; init; }

    /// <summary>Whether a restore may replace the records of another installation than the backup's.</summary>
    public bool ReplacesOtherInstallation { get; init; }

    /// <summary>Whether a restore applies the list of erasures that a download from the console contains.</summary>
    public bool UsesErasuresInBackup { get; init; } = true;

    /// <summary>The default retention periods by rule, which a restore needs to tell which period is longer.</summary>
    public IReadOnlyDictionary<string, TimeSpan> DefaultPeriods { get; init; } =
        ImmutableDictionary<string, TimeSpan>.Empty;

    /// <summary>Whether the operator says that nothing was written after the backup. A restore checks that.</summary>
    public bool IsPlannedMove { get; init; }

    /// <summary>The passphrase of the stored secrets. A restore needs it if they are encrypted in the backup.</summary>
    public SecretsOptions Secrets { get; init; } = new();

    /// <inheritdoc cref="Upgrader.Settings"/>
    public EffectiveSettings? Settings { get; init; }

    /// <summary>Shows the progress of a restore that upgrades an older backup.</summary>
    public Action<string> ReportUpgrade { get; init; } = _ => { };

    internal Upgrader CreateUpgrader(IReadOnlyList<ModuleSchema> modules, string? uploadFolder, TimeProvider time) =>
        new(modules, time)
        {
            Secrets = Secrets,
            UploadFolder = uploadFolder,
            Settings = Settings,
            Report = ReportUpgrade,
        };
}
