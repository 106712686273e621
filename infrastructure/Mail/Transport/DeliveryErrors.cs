namespace Actors.Mail;

/// <summary>Our own reasons for a failed delivery. They are stored in English, so do not reword them.</summary>
public static class DeliveryErrors
{
    internal const string Unsupported = "The mail server offers no STARTTLS or no supported authentication mechanism.";
    internal const string HandshakeFailed =
        "The mail server's certificate is not trusted, or the port does not use TLS.";

    /// <summary>Returns a stored error for display. A reply of the mail server cannot be translated.</summary>
    public static LocalizableText Describe(string? error) =>
        error switch
        {
            Unsupported => Translatable("The mail server offers no STARTTLS or no supported authentication mechanism."),
            HandshakeFailed => Translatable(
                "The mail server’s certificate is not trusted, or the port does not use TLS."
            ),
            _ => Verbatim(error ?? ""),
        };
}
