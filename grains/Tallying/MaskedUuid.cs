namespace Actors.Tallying;

/// <summary>Formats a UUID for logs as its first 8 digits, because the full UUID can be a credential.</summary>
internal readonly record struct MaskedUuid(Guid Uuid)
{
    public override string ToString() => $"{Uuid.ToString("N")[..8]}…";
}
