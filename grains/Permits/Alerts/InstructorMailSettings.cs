namespace Actors.Permits;

/// <summary>Stores whether instructors get their morning email, and decides who gets it.</summary>
public sealed class InstructorMailSettings(
    SettingStore settings,
    AlertStore alerts,
    SignalBus signals,
    IOptions<PermitOptions> options
)
{
    private const string SettingName = "permit-instructor-mails";

    public async Task<bool> IsEnabledAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(SettingName, cancellationToken) is { } stored && DossierCodec.Decode<bool>(stored);

    public async Task SaveAsync(bool isEnabled, CancellationToken cancellationToken)
    {
        await settings.SaveAsync(SettingName, DossierCodec.Encode(isEnabled), cancellationToken);
        signals.Publish(PermitScheduler.SignalName);
    }

    /// <summary>Returns the instructors who would be emailed now.</summary>
    public async Task<InstructorMailAudience> FindAudienceAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var instructors = await alerts.ListInstructorsAsync(now, cancellationToken);
        string[] recipients = [.. instructors.Where(MayEmail)];
        return new(recipients, instructors.Count - recipients.Length);
    }

    /// <summary>The addresses come from the source, so only those that the operator has vouched for are used.</summary>
    internal bool MayEmail(string address) =>
        MailAddresses.IsValid(address)
        && NamesNoOtherHost(address)
        && MessageSenders.IsInStaffDomains(address, options.Value);

    /// <summary>Some mail servers forward <c>eve%host@domain</c>, <c>host!eve@domain</c> or an encoded address.</summary>
    private static bool NamesNoOtherHost(string address) =>
        address.All(c => char.IsLetterOrDigit(c) || c is '@' or '.' or '-' or '_' or '+' or '\'');
}

/// <summary>The instructors who have an alert to do.</summary>
/// <param name="Recipients">The addresses in <see cref="PermitOptions.StaffDomains"/>.</param>
/// <param name="OutsiderCount">How many other instructors there are. They get no email.</param>
public sealed record InstructorMailAudience(IReadOnlyList<string> Recipients, int OutsiderCount);
