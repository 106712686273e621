namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the settings of the instructors' morning email.</summary>
internal sealed class InstructorMailService(
    InstructorMailSettings settings,
    MailServerProvider mailServer,
    StaffActions actions,
    TimeProvider time
)
{
    public const int MaxDomainsLength = 2_000;

    private static readonly char[] s_separators = [',', ';', ' ', '\t', '\r', '\n'];

    public bool HasMailServer => mailServer.Current.Host is not null;

    public bool IsSendingEnabled => mailServer.Current.IsSendingEnabled;

    public bool AreDomainsConfigured => settings.AreDomainsConfigured;

    /// <summary>Splits a typed list. A domain can be written as <c>@town.example</c> or <c>*.town.example</c>.</summary>
    public static string[] SplitDomains(string text) =>
        [
            .. text.Split(s_separators, StringSplitOptions.RemoveEmptyEntries)
                .Select(entry => entry.TrimStart('*', '@', '.'))
                .Distinct(StringComparer.OrdinalIgnoreCase),
        ];

    public Task<bool> IsEnabledAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return settings.IsEnabledAsync(cancellationToken);
    }

    /// <summary>Returns who would be emailed if it were morning now.</summary>
    public Task<InstructorMailAudience> FindAudienceAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return settings.FindAudienceAsync(time.GetUtcNow(), cancellationToken);
    }

    /// <param name="isEnabled">Null keeps the stored choice.</param>
    /// <param name="domains">Null keeps the stored domains.</param>
    public Task SwitchInstructorMailsAsync(
        Caller caller,
        bool? isEnabled,
        IReadOnlyList<string>? domains,
        CancellationToken cancellationToken
    ) => actions.RunAsync(caller, PermitAudit.SwitchInstructorMails, PermitScopes.Admin, about: "", async () =>
        {
            if (isEnabled is true && !HasMailServer)
            {
                throw ProblemException.ForField(
                    "isEnabled",
                    Translatable("No mail server is set up. One can be added under Settings › Email.")
                );
            }

            if (domains is not null)
            {
                ValidateDomains(domains);
                await settings.SaveDomainsAsync(domains, cancellationToken);
            }

            if (isEnabled is { } chosen)
            {
                await settings.SaveAsync(chosen, cancellationToken);
            }

            return true;
        });

    private static void ValidateDomains(IReadOnlyList<string> domains)
    {
        if (domains.Count == 0 || !domains.All(IsDomainOrAddress))
        {
            throw ProblemException.ForField(
                "domains",
                Translatable("Enter one domain on each line, such as town.example, or a whole email address.")
            );
        }
    }

    /// <summary>It needs a dot, because a domain includes its subdomains, and "fr" would allow a whole country.</summary>
    private static bool IsDomainOrAddress(string entry)
    {
        var address = entry.Contains('@', StringComparison.Ordinal) ? entry : $"staff@{entry}";
        return MailAddresses.IsValid(address) && address.LastIndexOf('.') > address.LastIndexOf('@');
    }
}
