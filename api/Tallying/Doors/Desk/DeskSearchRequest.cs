namespace Actors.Api.Tallying.Doors;

/// <summary>A search at the check-in desk.</summary>
/// <param name="Search">
/// At least three letters of the name, or a whole name, email address, ticket number, short code or barcode.
/// </param>
public sealed record DeskSearchRequest([property: Required, StringLength(Barcodes.MaxLength)] string Search);
