namespace Actors.Importing;

/// <summary>The kind of value in a field, by which its column is found if no header names it.</summary>
public enum FieldContent
{
    Other,
    Name,
    GivenName,
    Surname,
    Email,
}
