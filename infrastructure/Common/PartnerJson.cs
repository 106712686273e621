using System.Text.Unicode;

namespace Actors;

/// <summary>The JSON of another system's response, parsed within a limit and without exceptions.</summary>
/// <remarks>
/// A limit on bytes is not enough. Each token takes 12 bytes once it is parsed, so <c>[0,0,…]</c> grows sixfold
/// before any object is created from it.
/// </remarks>
/// <param name="Root">Undefined if the text is not JSON, or is too large.</param>
/// <param name="Tokens">The number of values, property names and brackets that were read.</param>
public readonly record struct PartnerJson(JsonElement Root, int Tokens, bool IsTooLarge = false)
{
    public static PartnerJson Parse(ReadOnlySpan<byte> utf8, int maxTokens)
    {
        if (utf8.StartsWith(Encoding.UTF8.Preamble))
        {
            utf8 = utf8[Encoding.UTF8.Preamble.Length..];
        }

        try
        {
            var reader = new Utf8JsonReader(utf8);
            var tokens = 0;
            byte[]? repaired = null;
            while (reader.Read())
            {
                tokens++;
                if (tokens > maxTokens)
                {
                    return new(Root: default, tokens, IsTooLarge: true);
                }

                // A name that is not Unicode would make lookups of the object's other properties throw.
                if (reader.TokenType is JsonTokenType.PropertyName && !IsUnicode(ref reader))
                {
                    repaired ??= utf8.ToArray();
                    repaired.AsSpan((int)reader.TokenStartIndex + 1, reader.ValueSpan.Length).Fill((byte)'?');
                }
            }

            return new(JsonElement.Parse(repaired is null ? utf8 : repaired), tokens);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    /// <summary>Returns null if the value is not a string, or has an unpaired surrogate or invalid UTF-8.</summary>
    public static string? FindString(JsonElement value)
    {
        try
        {
            return value.ValueKind is JsonValueKind.String ? value.GetString() : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }

    private static bool IsUnicode(ref Utf8JsonReader reader)
    {
        try
        {
            return reader.ValueIsEscaped ? reader.GetString() is not null : Utf8.IsValid(reader.ValueSpan);
        }
        catch (InvalidOperationException)
        {
            return false;
        }
    }
}
