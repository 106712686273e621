namespace Actors.Api.Formats;

/// <summary>Parses UUIDs from clients, with or without hyphens. The all-zero UUID is rejected.</summary>
public static class Uuids
{
    public static bool TryParse(string? text, out Guid uuid)
    {
        uuid = default;
        return text is { Length: 36 or 32 }
            && Guid.TryParseExact(text, text.Length == 36 ? "D" : "N", out uuid)
            && uuid != Guid.Empty;
    }
}
