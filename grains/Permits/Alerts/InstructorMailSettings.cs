namespace Actors.Permits;

/// <summary>Stores whether instructors get their morning email, and decides who gets it.</summary>
public sealed class InstructorMailSettings(
    SettingStore settings,
    AlertStore alerts,
    StaffRecipients staff,
    SignalBus signals,
    IOptions<PermitOptions> options
)
{
    private const string SwitchName = "permit-instructor-mails";
    private const string DomainsName = "permit-instructor-domains";

    private static readonly IReadOnlyList<string> s_defaultDomains = new PermitOptions().StaffDomains;

    /// <summary>Whether the configuration has the domains, so that the console cannot change them.</summary>
    public bool AreDomainsConfigured =>
        !options.Value.StaffDomains.SequenceEqual(s_defaultDomains, StringComparer.Ordinal);

    public async Task<bool> IsEnabledAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(SwitchName, cancellationToken) is { } stored && DossierCodec.Decode<bool>(stored);

    public async Task SaveAsync(bool isEnabled, CancellationToken cancellationToken)
    {
        await settings.SaveAsync(SwitchName, DossierCodec.Encode(isEnabled), cancellationToken);
        signals.Publish(PermitScheduler.SignalName);
    }

    /// <summary>Returns the domains and single addresses to which the email may go.</summary>
    public async Task<IReadOnlyList<string>> ReadDomainsAsync(CancellationToken cancellationToken) =>
        !AreDomainsConfigured && await settings.ReadAsync(DomainsName, cancellationToken) is { } stored
            ? DossierCodec.Decode<string[]>(stored)
            : options.Value.StaffDomains;

    public Task SaveDomainsAsync(IReadOnlyList<string> domains, CancellationToken cancellationToken) =>
        settings.SaveAsync(DomainsName, DossierCodec.Encode(domains), cancellationToken);

    /// <summary>Returns the instructors who have an alert to do now.</summary>
    public async Task<InstructorMailAudience> FindAudienceAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var instructors = await alerts.ListInstructorsAsync(now, cancellationToken);
        return new(instructors, await ReadDomainsAsync(cancellationToken))
        {
            Leavers = await staff.ListLeaversAsync(instructors, PermitStaffMails.Role, cancellationToken),
        };
    }
}
