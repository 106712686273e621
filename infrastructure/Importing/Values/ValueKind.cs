namespace Actors.Importing;

/// <summary>What most of the filled cells of a column hold.</summary>
internal enum ValueKind
{
    /// <summary>Words, flags and short codes. Only this kind can be a status.</summary>
    Text,
    Date,
    Amount,

    /// <summary>The name of a person, an organisation or a thing.</summary>
    Name,

    /// <summary>A postal or an email address.</summary>
    Address,
    Link,

    /// <summary>A code that differs from row to row, such as the number of a receipt.</summary>
    Identifier,
}
