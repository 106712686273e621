using MimeKit;

namespace Actors.Api.Printing;

/// <summary>
/// Confirms the email address from which a member sends documents to a personal printer. A code is mailed to the
/// address and must be typed on the print page. This proves that the same person controls the address and the printer.
/// </summary>
internal sealed class PrinterMailService(
    PrinterStore printers,
    MailCodeStore codes,
    MailQueue mails,
    MailboxOptions mailbox,
    OrganisationProvider organisation,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    private const int CodeLength = 8;

    /// <summary>
    /// Normalizes an email address for storage and comparison: lower case, with the domain in Unicode.
    /// </summary>
    /// <returns>Null when the text is not an email address.</returns>
    public static string? NormalizeAddress(string address)
    {
        var lower = address.ToLowerInvariant();
        // Validate the original too, because lower-casing turns some non-ASCII characters into ASCII letters.
        if (!MailAddresses.IsValid(address) || !MailAddresses.IsValid(lower))
        {
            return null;
        }

        return MailboxAddress.DecodeAddrspec(MailAddresses.Parse(lower).Address);
    }

    /// <summary>Returns the printer's mail settings, or null when no mailbox is configured.</summary>
    public async Task<PrinterMailSettings?> GetSettingsAsync(
        PersonalPrinter printer,
        CancellationToken cancellationToken
    )
    {
        if (mailbox.Host is null)
        {
            return null;
        }

        return new(mailbox.Address!, printer.Mail, await codes.FindPendingAddressAsync(printer.Id, cancellationToken));
    }

    /// <summary>
    /// Mails a confirmation code to an email address. The printer keeps its current address until the code is entered.
    /// </summary>
    /// <param name="callerIpAddress">The IP address of the request.</param>
    public async Task SendCodeAsync(
        PersonalPrinter printer,
        string address,
        string callerIpAddress,
        CancellationToken cancellationToken
    )
    {
        if (mailbox.Host is null)
        {
            throw new ProblemException(Problem.NotFound);
        }

        if (NormalizeAddress(address) is not { } recipient)
        {
            throw ProblemException.ForField(
                "address",
                PrintProblems.MailAddressInvalid.Title,
                PrintProblems.MailAddressInvalid
            );
        }

        var code = RandomNumberGenerator.GetString("0123456789", CodeLength);
        if (!await codes.AddAsync(printer, recipient, code, callerIpAddress, cancellationToken))
        {
            throw new ProblemException(PrintProblems.TooManyMailCodes);
        }

        var language = organisation.Current.ChooseLanguage(printer.Language);
        await mails.EnqueueAsync(CreateCodeMail(printer.Member, recipient, code, language), CancellationToken.None);
    }

    /// <summary>
    /// Checks a confirmation code. If it is correct, assigns the confirmed email address to this printer and removes it
    /// from any other printer.
    /// </summary>
    public async Task ConfirmAsync(PersonalPrinter printer, string code, CancellationToken cancellationToken)
    {
        var digits = string.Concat(TypedCode.Normalize(code).Where(char.IsAsciiDigit));
        if (await codes.RedeemAsync(printer.Id, digits, cancellationToken) is not { } address)
        {
            throw ProblemException.ForField("code", PrintProblems.MailCodeInvalid.Title, PrintProblems.MailCodeInvalid);
        }

        await printers.SetEmailAddressAsync(printer.Id, address, CancellationToken.None);
    }

    /// <summary>
    /// Creates the email with the confirmation code. To prevent spam, it contains no user-supplied text.
    /// </summary>
    /// <remarks>
    /// The code is not in the subject. An auto-reply quotes the subject, and could reveal the code to a third party.
    /// </remarks>
    private OutgoingMail CreateCodeMail(long member, string recipient, string code, Language language)
    {
        var minutes = (int)MailCodeStore.CodeLifetime.TotalMinutes;
        var subject = language.L("{printer}: confirm your email address", options.Value.PrinterName);
        string[] paragraphs =
        [
            language.L("Your confirmation code: {code}", code),
            language.N(
                "To print by email from this address, enter the code on the print page within {count} minute.",
                "To print by email from this address, enter the code on the print page within {count} minutes.",
                minutes
            ),
            language.L(
                "Do not share this code: it gives access to the documents that you send for printing. If you "
                    + "did not request it, ignore this email."
            ),
        ];
        var id = PrintMailIds.Create(member, Guid.NewGuid());
        return new(id, [new(recipient)], subject, string.Join("\n\n", paragraphs))
        {
            Language = language.Code,
            ExpiresAt = time.GetUtcNow() + MailCodeStore.CodeLifetime,
        };
    }
}
