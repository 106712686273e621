namespace Actors.Tallying.Ticketing;

/// <summary>What a pair of a ticket's data or metadata says about its holder.</summary>
public enum HolderField
{
    None,

    /// <summary>The full name or, beside one part that it does not contain, the other part.</summary>
    Name,
    FullName,
    GivenName,
    Surname,

    /// <summary>Names the ticket only if no pair has a name, because a title can be "Dr" or "Gala dinner".</summary>
    Label,

    /// <summary>A form of address, which is never a name.</summary>
    Salutation,
    LatinName,
    Company,
    Email,
}
