using Actors.Http;

namespace Actors.Api.Permits;

/// <summary>Validates what was entered as the dossier source and the mapping of its fields.</summary>
internal static class DossierSourceRules
{
    public const int MaxAddressLength = 254;
    public const int MaxTokenLength = 1_000;

    /// <summary>Returns the origin of an address, which can be that of any page of the site.</summary>
    public static Uri ParseAddress(string text)
    {
        if (
            text.Length > MaxAddressLength
            || TypedAddress.Parse(text) is not { } address
            || address is not ({ Scheme: "https" } or { Scheme: "http", IsLoopback: true })
            || address.UserInfo.Length > 0
        )
        {
            throw ProblemException.ForField(
                "address",
                Translatable("Enter an HTTPS address such as https://demarche.numerique.gouv.fr.")
            );
        }

        return new Uri(address.GetLeftPart(UriPartial.Authority));
    }

    public static string ParseToken(string text)
    {
        var token = text.Trim();
        return token.Length <= MaxTokenLength && token.All(character => character is > ' ' and <= '~')
            ? token
            : throw ProblemException.ForField(
                "token",
                Translatable("The API token is not valid. Copy it again, without spaces.")
            );
    }

    public static void EnsureWithinLimits(DossierMapping mapping)
    {
        // The JSON serializer does not enforce the nullability of a list's elements.
        if (mapping.PublicFields.Any(reference => reference is null))
        {
            throw ProblemException.ForField("mapping.publicFields", Translatable("A public field cannot be null."));
        }

        FieldReference?[] all =
        [
            mapping.FirstName,
            mapping.LastName,
            mapping.BirthDate,
            mapping.Nationality,
            mapping.Starts,
            mapping.Ends,
            .. mapping.PublicFields,
        ];
        if (
            mapping.PublicFields.Length > DossierMapping.MaxPublicFields
            || all.Any(reference =>
                reference is { Label.Length: > FieldReference.MaxLength } or { Id.Length: > FieldReference.MaxLength }
            )
        )
        {
            throw ProblemException.ForField(
                "mapping",
                Translatable("There are too many fields, or a field’s name is too long.")
            );
        }
    }

    /// <summary>Checks that a mapping has the fields that a permit needs.</summary>
    /// <param name="available">The procedure's fields, or null if they are unknown.</param>
    public static void EnsureComplete(DossierMapping mapping, IReadOnlyList<FieldReference>? available)
    {
        if (!IsAvailable(mapping.BirthDate))
        {
            throw ProblemException.ForField(
                "mapping.birthDate",
                Translatable("Choose the field that holds the birth date. Permits are checked with it.")
            );
        }

        if (!mapping.HasNoDates && !(IsAvailable(mapping.Starts) && IsAvailable(mapping.Ends)))
        {
            throw ProblemException.ForField(
                IsAvailable(mapping.Starts) ? "mapping.ends" : "mapping.starts",
                Translatable("Choose the fields for the first and last day, or tick “Permits have no validity dates”.")
            );
        }

        bool IsAvailable(FieldReference? reference) =>
            reference is not null && (available is null || reference.FindIn(available) is not null);
    }
}
