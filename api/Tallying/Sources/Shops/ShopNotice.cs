namespace Actors.Api.Tallying.Sources;

/// <summary>An error or a warning about the connection to a shop.</summary>
/// <param name="Code">Its stable name, such as <c>shop_revoked</c>.</param>
/// <param name="Remedy">What to do about it.</param>
public sealed record ShopNotice(string Code, string Message, string Remedy);
