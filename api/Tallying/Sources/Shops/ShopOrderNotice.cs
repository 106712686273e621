namespace Actors.Api.Tallying.Sources;

/// <summary>An order that was skipped, or applied only in part.</summary>
public sealed record ShopOrderNotice(string OrderCode, ShopNotice Problem);
