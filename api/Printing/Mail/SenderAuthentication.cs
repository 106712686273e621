using MimeKit;
using MimeKit.Cryptography;

namespace Actors.Api.Printing;

/// <summary>
/// Verifies an email's sender with the Authentication-Results header that the mail provider adds (RFC 8601).
/// </summary>
internal static class SenderAuthentication
{
    /// <summary>
    /// Parses the topmost Authentication-Results header. Returns null if it is missing or might not come from the mail
    /// provider.
    /// </summary>
    public static AuthenticationResults? GetProviderResults(HeaderList headers, MailboxOptions mailbox)
    {
        var position = headers.IndexOf(HeaderId.AuthenticationResults);
        if (position < 0)
        {
            return null;
        }

        // A sender can forge a header with the provider's name, but cannot place it above the Received headers.
        var isAboveReceived = position < headers.IndexOf(HeaderId.Received);
        if (!isAboveReceived && mailbox.Trust is not MailboxTrust.AlwaysAdded)
        {
            return null;
        }

        if (!AuthenticationResults.TryParse(headers[position].RawValue, out var results))
        {
            return null;
        }

        return EqualsIgnoreCase(results.AuthenticationServiceIdentifier, mailbox.AuthServId) ? results : null;
    }

    /// <summary>
    /// Returns the normalized From address. Returns null if the email failed DMARC or is automated, such as an
    /// auto-reply.
    /// </summary>
    public static string? GetSender(HeaderList headers, AuthenticationResults results)
    {
        if (
            IsAutomatic(headers)
            || GetSingleFrom(headers) is not { } from
            || GetDmarcVerifiedDomain(results) is not { } domain
        )
        {
            return null;
        }

        // Normalize both addresses, so that the Unicode and punycode forms of a domain compare as equal.
        var sender = PrinterMailService.NormalizeAddress(from.Address);
        var authenticated = PrinterMailService.NormalizeAddress($"{from.LocalPart}@{domain}");
        return sender == authenticated ? sender : null;
    }

    private static bool IsAutomatic(HeaderList headers) =>
        headers[HeaderId.AutoSubmitted]?.Trim().StartsWith("no", StringComparison.OrdinalIgnoreCase) is false
        || headers[HeaderId.Precedence]?.Trim().ToUpperInvariant() is "BULK" or "LIST" or "JUNK" or "AUTO_REPLY"
        || headers[HeaderId.ReturnPath]?.Trim() is "<>"
        || headers.Contains(HeaderId.ListId)
        || headers.Contains("X-Autoreply");

    private static MailboxAddress? GetSingleFrom(HeaderList headers)
    {
        if (headers.Where(header => header.Id is HeaderId.From).ToList() is not [var header])
        {
            return null;
        }

        // Use MailboxAddress, which rejects a From header with two addresses. InternetAddressList would silently skip a
        // malformed second address.
        return MailboxAddress.TryParse(header.RawValue, out var from) ? from : null;
    }

    /// <summary>Returns the domain that passed DMARC, or null.</summary>
    /// <remarks>
    /// Also returns null if the header has several DMARC results or domains. That is a sign that the sender injected
    /// text into the header.
    /// </remarks>
    private static string? GetDmarcVerifiedDomain(AuthenticationResults results)
    {
        if (results.Results.Where(result => EqualsIgnoreCase(result.Method, "dmarc")).ToList() is not [var dmarc])
        {
            return null;
        }

        var domains = dmarc
            .Properties.Where(property =>
                EqualsIgnoreCase(property.PropertyType, "header") && EqualsIgnoreCase(property.Property, "from")
            )
            .ToList();
        return EqualsIgnoreCase(dmarc.Result, "pass") && domains is [var domain] ? domain.Value : null;
    }

    private static bool EqualsIgnoreCase(string? one, string? other) =>
        string.Equals(one, other, StringComparison.OrdinalIgnoreCase);
}
