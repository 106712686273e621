namespace Actors.Importing;

/// <summary>The kind of value in a field, by which its column is found in a file without a header.</summary>
public enum FieldContent
{
    Other,
    Name,
    GivenName,
    Surname,
    Email,
}
