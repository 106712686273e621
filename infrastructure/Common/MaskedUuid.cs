namespace Actors;

/// <summary>Formats a UUID for logs as its first 8 digits, because the full UUID can be a credential.</summary>
public readonly record struct MaskedUuid(Guid Uuid)
{
    public override string ToString() => $"{Uuid.ToString("N")[..8]}…";
}
