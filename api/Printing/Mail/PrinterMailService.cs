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
    IOptions<PrintingOptions> options
)
{
    private const int CodeLength = 8;

    /// <summary>
    /// Normalizes an email address for storage and comparison: lower case, with the domain in Unicode.
    /// </summary>
    /// <returns>Null when the text is not an email address.</returns>
    public static string? Normalize(string address)
    {
        var lower = address.ToLowerInvariant();
        // Validate the original too, because lower-casing turns some non-ASCII characters into ASCII letters.
        if (!MailAddresses.IsValid(address) || !MailAddresses.IsValid(lower))
        {
            return null;
        }

        return MailboxAddress.Parse(MailAddresses.Parse(lower).Address).Address;
    }

    /// <summary>Returns the printer's mail settings, or null when no mailbox is configured.</summary>
    public async Task<PrinterMail?> GetSettingsAsync(PersonalPrinter printer, CancellationToken cancellationToken)
    {
        if (mailbox.Host is null)
        {
            return null;
        }

        return new(mailbox.Address!, printer.Mail, await codes.FindPendingAsync(printer.Id, cancellationToken));
    }

    /// <summary>
    /// Mails a confirmation code to an email address. The printer keeps its current address until the code is entered.
    /// </summary>
    /// <param name="caller">The IP address of the request.</param>
    /// <returns>Null on success.</returns>
    public async Task<Problem?> SendCodeAsync(
        PersonalPrinter printer,
        string address,
        string caller,
        CancellationToken cancellationToken
    )
    {
        if (mailbox.Host is null)
        {
            return Problem.NotFound;
        }

        if (Normalize(address) is not { } recipient)
        {
            return PrintProblems.MailAddressInvalid;
        }

        var code = RandomNumberGenerator.GetString("0123456789", CodeLength);
        if (!await codes.AddAsync(printer, recipient, code, caller, cancellationToken))
        {
            return PrintProblems.TooManyMailCodes;
        }

        await mails.EnqueueAsync(CreateCodeMail(recipient, code, printer.Language), CancellationToken.None);
        return null;
    }

    /// <summary>
    /// Checks a confirmation code. If it is correct, assigns the confirmed email address to this printer and removes it
    /// from any other printer.
    /// </summary>
    public async Task<bool> ConfirmAsync(PersonalPrinter printer, string code, CancellationToken cancellationToken)
    {
        var digits = string.Concat(code.Where(char.IsAsciiDigit));
        if (await codes.RedeemAsync(printer.Id, digits, cancellationToken) is not { } address)
        {
            return false;
        }

        await printers.SetMailAsync(printer.Id, address, CancellationToken.None);
        return true;
    }

    /// <summary>
    /// Creates the email with the confirmation code. To prevent spam, it contains no user-supplied text.
    /// </summary>
    /// <remarks>
    /// The code is not in the subject, because an auto-reply would quote the subject and disclose it.
    /// </remarks>
    private OutgoingMail CreateCodeMail(string recipient, string code, string language)
    {
        var minutes = (int)MailCodeStore.Lifetime.TotalMinutes;
        var subject = PrinterTexts.Localize(
            language,
            "confirm your email address",
            "confirmez votre adresse",
            "подтвердите адрес почты"
        );
        var text = PrinterTexts.Localize(
            language,
            $"""
            Your confirmation code: {code}

            To print by email from this address, enter the code on the print page within {minutes} minutes.

            Do not share this code: it gives access to the documents that you send for printing.
            If you did not request it, ignore this email.
            """,
            $"""
            Votre code de confirmation : {code}

            Pour imprimer depuis cette adresse, saisissez-le sur la page d’impression dans les {minutes} minutes.

            Ne communiquez ce code à personne : il donne accès aux documents que vous envoyez à imprimer.
            Si vous ne l’avez pas demandé, ignorez ce courriel.
            """,
            $"""
            Ваш код подтверждения: {code}

            Чтобы печатать по почте с этого адреса, введите код на странице печати в течение {minutes} минут.

            Никому не сообщайте этот код: он даёт доступ к документам, которые вы отправляете на печать.
            Если вы его не запрашивали, проигнорируйте это письмо.
            """
        );
        return new($"print-code-{Guid.NewGuid():N}", [new(recipient)], $"{options.Value.PrinterName}: {subject}", text);
    }
}
