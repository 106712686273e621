using System.Net.Mime;

namespace Actors.Permits;

/// <summary>Writes the emails that staff send to a permit's holder. They never contain staff's reason.</summary>
public sealed class HolderMailComposer(OrganisationProvider organisation, WorkCalendar calendar)
{
    /// <summary>Returns the holder's own address, or null. The applicant of a dossier can be the employer.</summary>
    public static string? FindAddress(Dossier permit) =>
        permit.Email is { } address
        && MailAddresses.IsValid(address)
        && !ManualPermits.IsSampleKey(permit.Key)
        && !PermitHolderRules.HasOtherApplicant(permit)
            ? address
            : null;

    internal OutgoingMail ComposeSheet(string id, Dossier permit, string address, byte[] sheet)
    {
        var language = organisation.Current.ChooseLanguage(permit.Locale);
        var mail = Greet(permit, language)
            .AddText(language.L("The sheet of your permit {number} is attached.", Describe(permit)))
            .AddText(ExplainCheck(permit, language))
            .AddText(language.L("Anyone who has this sheet can check your permit online, so keep it safe."))
            .AddRemark(language.L("Only the online check shows whether the permit is valid today."))
            .Build(id, MailAddresses.Parse(address), language.L("The sheet of your permit"));
        var file = new MailAttachment($"{permit.Number}.pdf", MediaTypeNames.Application.Pdf, sheet);
        return mail with { Attachments = mail.Attachments.Add(file) };
    }

    internal OutgoingMail ComposeWithdrawal(string id, Dossier permit, string address, DateTimeOffset withdrawnAt)
    {
        var language = organisation.Current.ChooseLanguage(permit.Locale);
        var day = language.FormatLongDate(calendar.GetLocalDate(withdrawnAt));
        return Greet(permit, language)
            .AddNotice(
                language.L(
                    "Your permit {number} was withdrawn on {date}, and is no longer valid.",
                    Describe(permit),
                    day
                )
            )
            .AddText(language.L("If you have any questions, please contact us."))
            .Build(id, MailAddresses.Parse(address), language.L("Your permit has been withdrawn"));
    }

    private static string ExplainCheck(Dossier permit, Language language) =>
        permit is { BirthDate: not null, NeedsCheckCode: false }
            ? language.L("The online check asks for the permit number and your date of birth.")
            : language.L("The online check asks for the permit number and the check code on this sheet.");

    private static string Describe(Dossier permit) =>
        ManualPermits.ToEntry(permit).Purpose is { } purpose ? $"{permit.Number} ({purpose})" : $"{permit.Number}";

    private MailBuilder Greet(Dossier permit, Language language) =>
        new MailBuilder(organisation.Current, language).AddText(
            language.L("Hello {name},", $"{permit.FirstName} {permit.LastName}".Trim())
        );
}
