using MimeKit;

namespace Actors.Mail;

/// <summary>Keeps the emails for staff from colleagues who have left, wherever their address is still listed.</summary>
/// <remarks>
/// A person who never had an account, or never had the role, was listed for another reason, and gets the emails.
/// </remarks>
public sealed class StaffRecipients(
    StaffAccountStore accounts,
    FormerStaff formerStaff,
    IEnumerable<StaffMailKind> kinds,
    TimeProvider time
)
{
    /// <summary>Returns the addresses whose account is deactivated or deleted, or has lost the role.</summary>
    /// <param name="role">Null if any active account will do.</param>
    public async Task<IReadOnlyList<string>> ListLeaversAsync(
        IEnumerable<string> addresses,
        string? role,
        CancellationToken cancellationToken
    )
    {
        List<string> leavers = [];
        foreach (var address in addresses.DistinctBy(MailAddresses.GetKey, StringComparer.Ordinal))
        {
            if (await HasLeftAsync(address, role, cancellationToken))
            {
                leavers.Add(address);
            }
        }

        return leavers;
    }

    /// <summary>Returns an email without the colleagues who have left, if it is of a <see cref="StaffMailKind"/>.</summary>
    internal async Task<OutgoingMail> RemoveLeaversAsync(OutgoingMail mail, CancellationToken cancellationToken)
    {
        var kind = kinds.FirstOrDefault(candidate => mail.Id.StartsWith(candidate.IdPrefix, StringComparison.Ordinal));
        if (kind is null)
        {
            return mail;
        }

        var staff = MailQueue
            .ListRecipients(mail)
            .Where(address => !address.Equals(mail.PublicRecipient, StringComparison.OrdinalIgnoreCase));
        var leavers = await ListLeaversAsync(staff, kind.Role, cancellationToken);
        return mail with { To = mail.To.RemoveAll(HasLeft), Cc = mail.Cc.RemoveAll(HasLeft) };

        bool HasLeft(MailParty party) => leavers.Contains(party.Address, StringComparer.OrdinalIgnoreCase);
    }

    private async Task<bool> HasLeftAsync(string address, string? role, CancellationToken cancellationToken)
    {
        // The queue has an international domain in ASCII, and an account has it as it was typed.
        var key = MailAddresses.GetKey(address);
        var account = await accounts.FindByEmailAsync(key, cancellationToken)
            ?? await accounts.FindByEmailAsync(MailboxAddress.DecodeAddrspec(key), cancellationToken);
        if (account is null)
        {
            return await formerStaff.ContainsAsync(key, cancellationToken);
        }

        return account.DeactivatedAt is not null || (role is not null && account.HasLostRole(role, time.GetUtcNow()));
    }
}
