namespace Actors.Api.Tallying.Doors;

/// <summary>A search at the check-in desk.</summary>
/// <param name="Search">
/// At least three letters of the name, or a whole name, email address, ticket number, short code, barcode or QR text.
/// </param>
public sealed record DeskSearchRequest([property: Required, StringLength(TypedQrText.MaxLength)] string Search);
