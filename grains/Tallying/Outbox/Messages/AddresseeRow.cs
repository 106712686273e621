namespace Actors.Tallying.Outbox;

/// <summary>The stored parts of an <see cref="Addressee"/>.</summary>
internal sealed record AddresseeRow(Guid Id, string Address, string? Language);
