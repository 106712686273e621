using System.Collections.Concurrent;
using System.Collections.Frozen;

namespace Actors.Tallying.Ticketing;

/// <summary>The keys that <see cref="TicketHolder"/> writes, and all the keys that it reads.</summary>
public static class HolderKeys
{
    public const string Name = "name";

    // These keys are written to the metadata, so they are not part of the QR code.
    public const string GivenName = "given_name";
    public const string Surname = "family_name";
    public const string LatinName = "latin_name";
    public const string Company = "company";
    public const string Email = "email";

    private const int MaxCachedKeys = 2_000;

    /// <summary>The keys of each field, best first. Case, accents and separators do not count.</summary>
    /// <remarks>Names and addresses are stored, so a new key needs a conversion of the rows.</remarks>
    internal static readonly (HolderField Field, string Keys)[] All =
    [
        (HolderField.Name, Name),
        (
            HolderField.FullName,
            "nom complet, full name, display name, attendee name, holder name, participant name, "
                + "nom et prénom, prénom et nom, nom prénom, prénom nom"
        ),
        (HolderField.GivenName, $"{GivenName}, first name, prénom, given names, prénoms, forename, vorname"),
        (
            HolderField.Surname,
            $"{Surname}, last name, surname, nom, nom d'usage, nom de famille, nom famille, nachname, familienname"
        ),
        (HolderField.Label, "attendee, participant, holder, titulaire, guest name, title, titre"),
        (HolderField.Salutation, "salutation, honorific, honorific prefix, prefix, civilité, anrede"),
        (HolderField.LatinName, LatinName),
        (HolderField.Company, $"{Company}, company name, organisation, organization, société, entreprise, organisme"),
        (
            HolderField.Email,
            $"{Email}, email address, attendee email, courriel, adresse email, adresse courriel, adresse mail, "
                + "adresse électronique, email adresse, mail, mail address, mél"
        ),
    ];

    private static readonly FrozenDictionary<string, (HolderField, int)> s_byNormalisedKey = All.SelectMany(
            list => list.Keys.Split(", ").Index(),
            (list, key) => KeyValuePair.Create(NameKey.From(key.Item), (list.Field, key.Index + 1))
        )
        .ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>An import reads the same few keys many times for each row.</summary>
    private static readonly ConcurrentDictionary<string, (HolderField, int)> s_cache = new(StringComparer.Ordinal);

    /// <summary>Returns the field of a key that Actors writes, in exactly that spelling.</summary>
    private static HolderField GetOwnField(string key) =>
        key switch
        {
            Name => HolderField.Name,
            GivenName => HolderField.GivenName,
            Surname => HolderField.Surname,
            LatinName => HolderField.LatinName,
            Company => HolderField.Company,
            Email => HolderField.Email,
            _ => HolderField.None,
        };

    /// <summary>Returns whether a key is one that Actors writes, or another word for it.</summary>
    public static bool HasOwnEquivalent(string key) =>
        Find(key).Field is not (HolderField.None or HolderField.Label or HolderField.Salutation);

    public static HolderField GetField(TextPair pair) => Match(pair).Field;

    /// <summary>Returns a pair's field and its rank. Of several pairs for one field, the lowest rank counts.</summary>
    internal static (HolderField Field, int Rank) Match(TextPair pair)
    {
        if (GetOwnField(pair.Key) is not HolderField.None and var own)
        {
            return (own, 0);
        }

        var (field, rank) = Find(pair.Key);

        // A key such as "mail" can also hold a consent or a postal address.
        var isOtherValue = field is HolderField.Email && !pair.Value.Contains('@', StringComparison.Ordinal);
        return (isOtherValue ? HolderField.None : field, rank);
    }

    private static (HolderField Field, int Rank) Find(string key)
    {
        if (s_cache.TryGetValue(key, out var found))
        {
            return found;
        }

        if (s_cache.Count >= MaxCachedKeys)
        {
            s_cache.Clear();
        }

        return s_cache.GetOrAdd(key, s_byNormalisedKey.GetValueOrDefault(NameKey.From(key)));
    }
}
