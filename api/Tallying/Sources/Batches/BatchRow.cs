namespace Actors.Api.Tallying.Sources;

/// <summary>One row of a certificate batch: either a certificate to save or a validation error.</summary>
/// <param name="Line">The one-based line number, or the one-based index in a JSON array.</param>
/// <param name="Id">The certificate's UUID, taken from the row or generated.</param>
/// <param name="Body">The certificate to save, or null if the row could not be parsed.</param>
/// <param name="Error">The error message, or null if the row is valid.</param>
/// <param name="ErrorCode">The machine-readable error code.</param>
internal sealed record BatchRow(
    int Line,
    Guid Id,
    CertificateBody? Body,
    LocalizableText? Error,
    string ErrorCode = "invalid"
)
{
    /// <summary>The error code for a row that is so malformed that the rest of the body cannot be read.</summary>
    public const string MalformedErrorCode = "malformed";

    /// <summary>The size above which a row is refused without being parsed. Valid rows are far shorter.</summary>
    public const int MaxBytes = 1 << 20;

    public static readonly LocalizableText TooLongError = Translatable("The row is longer than {max} bytes.", MaxBytes);

    public static readonly LocalizableText InvalidIdError = Translatable("'id' must be a UUID.");

    /// <summary>Whether the row has no UUID of its own.</summary>
    public bool HasRandomId { get; init; }

    public static BatchRow Invalid(int line, LocalizableText error, string code = "invalid") =>
        new(line, default, Body: null, error, code);

    public static BatchRow From(int line, BatchCertificate certificate, TimeZoneInfo timeZone)
    {
        if (certificate.Id == Guid.Empty)
        {
            return Invalid(line, InvalidIdError);
        }

        try
        {
            return new(line, certificate.Id ?? Guid.NewGuid(), certificate.ToBody(timeZone), Error: null)
            {
                HasRandomId = certificate.Id is null,
            };
        }
        catch (ProblemException exception)
        {
            return Invalid(line, exception.Text);
        }
    }
}
