namespace Actors.Privacy;

/// <summary>Finds, exports and erases staff accounts.</summary>
public sealed class StaffAccountHandler(
    StaffAccountStore accounts,
    StaffAccountDeleter deleter,
    PasskeyStore passkeys,
    SessionStore sessions,
    IEnumerable<RoleDescription> roles
) : IPersonalDataHandler
{
    public const string KindName = "staff-account";
    private const int MaxSessions = 1_000;

    public string Kind => KindName;

    public LocalizableText Title => Translatable("Staff account");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var identified = await accounts.FindByEmailAsync(query.Text, cancellationToken)
            ?? await accounts.FindAsync(query.Text, cancellationToken);
        if (identified is not null)
        {
            return [ToRecord(identified)];
        }

        // A search without any word would match every account.
        if (!query.Text.Any(char.IsLetterOrDigit))
        {
            return [];
        }

        var named = await accounts.FindByNameAsync(query.Text, IPersonalDataHandler.MaxResults + 1, cancellationToken);
        return [.. named.Select(ToRecord)];
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (await accounts.FindAsync(id, cancellationToken) is not { } account)
        {
            return null;
        }

        var keys = await passkeys.ListAsync(account.Id, cancellationToken);
        var signIns = await sessions.ListBySubjectAsync(account.Id, new(Limit: MaxSessions), cancellationToken);
        return
        [
            new("account", Title, [DescribeAccount(account)]),
            new("roles", Translatable("Roles"), [.. account.Roles.Select(DescribeRole)]),
            new("passkeys", Translatable("Passkeys"), [.. keys.Select(DescribePasskey)]),
            new(
                "sessions",
                Translatable("Signed in"),
                [.. signIns.Items.Select(DescribeSession)],
                IsTruncated: signIns.Total > MaxSessions
            ),
        ];
    }

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        if (await accounts.FindAsync(id, cancellationToken) is not { } account)
        {
            return RecordTraces.None;
        }

        return new RecordTraces
        {
            MailIdPrefixes = [StaffLink.GetMailIdPrefix(account.Id), StaffAccount.GetNoticeMailIdPrefix(account.Id)],
            MailRecipients = [account.Email],
            Audit = [new AuditTrace(AuditSubject.Actor(account.Id))],
        };
    }

    /// <remarks>A request deactivates its account, so only one that was reactivated since can be refused.</remarks>
    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (!await deleter.TryDeleteAsync(id, cancellationToken))
        {
            throw new ErasureRefusedException("The account is the last administrator.");
        }

        return true;
    }

    private static PersonalRecord ToRecord(StaffAccount account) =>
        new(account.Id, account.Name, [account.Email], [account.Email]);

    private static IReadOnlyList<PersonalDataField> DescribeAccount(StaffAccount account) =>
        [
            new("name", Translatable("Name"), account.Name),
            new("email", Translatable("Email"), account.Email),
            new("createdAt", Translatable("Added"), account.CreatedAt),
            new("signedInAt", Translatable("Last sign-in"), account.SignedInAt),
            new("deactivatedAt", Translatable("Deactivated"), account.DeactivatedAt),
        ];

    private LocalizableText GetRoleText(string role) =>
        roles.FirstOrDefault(known => known.Role == role)?.Text ?? Verbatim(role);

    private IReadOnlyList<PersonalDataField> DescribeRole(RoleAssignment role) =>
        [
            new("role", Translatable("Name"), role.Role, GetRoleText(role.Role)),
            new("campaigns", Translatable("Events"), string.Join(", ", role.Campaigns)),
            new("expiresAt", Translatable("Expires"), role.ExpiresAt),
        ];

    private static IReadOnlyList<PersonalDataField> DescribePasskey(StaffPasskey passkey) =>
        [
            new("name", Translatable("Name"), passkey.Name),
            new("createdAt", Translatable("Added"), passkey.CreatedAt),
            new("usedAt", Translatable("Last used"), passkey.UsedAt),
        ];

    private static IReadOnlyList<PersonalDataField> DescribeSession(StaffSession session) =>
        [
            new("startedAt", Translatable("Since"), session.StartedAt),
            new("address", Translatable("Address"), session.Address),
            new("browser", Translatable("Browser"), session.Browser),
        ];
}
