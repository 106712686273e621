namespace Actors.Api.Permits;

/// <summary>Says which figures a colleague stops getting.</summary>
internal sealed class RecipientDeparture(ReportRecipients recipients) : IDepartureContributor
{
    public async Task<IReadOnlyList<DepartureEffect>> ListEffectsAsync(
        StaffAccount account,
        CancellationToken cancellationToken
    )
    {
        var lists = await recipients.ReadAsync(cancellationToken);
        List<LocalizableText> emails = [];
        if (IsListed(lists.Weekly ?? lists.Monthly))
        {
            emails.Add(Translatable("The weekly figures on permits."));
        }

        if (IsListed(lists.Monthly))
        {
            emails.Add(Translatable("The monthly reports on permits."));
        }

        return emails.ConvertAll(text => new DepartureEffect(text, Ends: true) { Href = "/console/permits/options" });

        bool IsListed(string? list) =>
            MailAddresses
                .Split(list)
                .Any(address => MailAddresses.GetKey(address) == MailAddresses.GetKey(account.Email));
    }
}
