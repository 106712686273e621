namespace Actors.Storage;

/// <summary>
/// A text column that holds secrets. Register it as a singleton, so that it is converted when encryption is switched on
/// or off.
/// </summary>
/// <param name="KeyColumn">The table's primary key, which must be text.</param>
/// <param name="Purpose">The purpose with which the column's store encrypts the values.</param>
public sealed record SecretColumn(string Table, string KeyColumn, string Column, string Purpose);
