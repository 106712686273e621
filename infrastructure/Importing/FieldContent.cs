namespace Actors.Importing;

/// <summary>The kind of value in a field, by which its column is found if no header names it.</summary>
public enum FieldContent
{
    Other,
    Name,
    GivenName,
    Surname,
    Email,

    /// <summary>The surname or the whole name of a person, or the name of an organisation.</summary>
    Holder,
    HolderGivenName,
    FirstDay,
    LastDay,

    /// <summary>An address that stands in for a missing <see cref="Email"/>, as a buyer's does.</summary>
    OtherEmail,
}
