namespace Actors.Api.Operations;

/// <summary>Lists the settings in effect, and tests the connection to the mail server.</summary>
internal sealed class SettingsService(
    IGrainFactory grains,
    EffectiveSettings localSettings,
    ProcessStore processes,
    SettingsStatusCheck shared,
    MailServerProvider mailServer,
    SiloTester silos,
    StaffActions actions,
    TimeProvider time
)
{
    private const int MaxAddressLength = 254;

    /// <summary>Returns a page of the effective settings of a process.</summary>
    /// <param name="configuredOnly">True to omit the settings that were not configured explicitly.</param>
    public async Task<ListPage<SettingInfo>> ListSettingsAsync(
        Caller caller,
        string process,
        bool configuredOnly,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var settings = await GetSettingsAsync(caller, process, cancellationToken);
        return settings
            .Where(setting => !configuredOnly || setting.Sources.Count > 0)
            .Page(query, setting => $"{setting.Name} {setting.Value}");
    }

    /// <summary>Returns all effective settings of a process.</summary>
    public async Task<IReadOnlyList<SettingInfo>> GetSettingsAsync(
        Caller caller,
        string process,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.Admin);
        var settings =
            process == ProcessInfo.CurrentName
                ? localSettings.All
                : await processes.ReadSettingsAsync(process, cancellationToken)
                    ?? throw new ProblemException(
                        Problem.NotFound,
                        Translatable("This process is not running. Choose another.")
                    );
        return [.. settings];
    }

    /// <summary>Returns how the running processes of a cluster disagree on one section of the settings.</summary>
    public async Task<Finding[]> CompareAsync(Caller caller, string section, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        var all = await processes.ListAsync(cancellationToken);
        var running = all.Where(process => !process.HasMissedHeartbeatsAt(time.GetUtcNow()));
        var settings = await shared.ReadAsync(cancellationToken);
        return [.. settings.Compare(running, section)];
    }

    public Task<Finding[]> TestMailAsync(Caller caller, string to) =>
        actions.RunAsync(
            caller,
            PlatformAudit.TestMail,
            Scopes.Admin,
            AuditDetails.FromString(ColumnText.Truncate(to)).Concerning(AuditSubject.Email(to)),
            () =>
                to.Length <= MaxAddressLength && MailAddresses.IsValid(to)
                    ? silos.TestEachSiloAsync(async id =>
                        [await grains.GetProbeGrain(id).TestMailAsync(to, mailServer.IsSetInConfiguration)]
                    )
                    : throw ProblemException.ForField(
                        "to",
                        Translatable("Enter an email address such as ada@example.org.")
                    )
        );
}
