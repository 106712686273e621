namespace Actors.Printing;

/// <summary>Tells which part of a name a header announces. "Name" and "Nom" announce none.</summary>
internal static class NameHeaders
{
    private static readonly string[] s_surnames = ToKeys(
        "surname, last name, family name, nom de famille, nachname, familienname, achternaam, apellido, cognome, "
            + "nazwisko, фамилия, العائلة"
    );

    private static readonly string[] s_givenNames = ToKeys(
        "first name, given name, forename, prénom, vorname, voornaam"
    );

    /// <summary>These are parts of other headers too, such as "Nombre de pages".</summary>
    private static readonly string[] s_bareGivenNames = ToKeys("nombre, nome, имя, imię");

    private static readonly string[] s_surnameFirst = ToKeys(
        "nom prénom, nom et prénom, name vorname, surname first name, last name first name, apellidos y nombre, ФИО, "
            + "фамилия имя, фамилия имя отчество"
    );

    private static readonly string[] s_otherFullNames = ToKeys(
        "full name, nom complet, prénom nom, prénom et nom, vollständiger name, vor- und nachname, nombre completo, "
            + "nombre y apellidos, name and surname, полное имя, الاسم الكامل"
    );

    public static bool IsFullName(string header) =>
        IsSurnameFirst(header) || s_otherFullNames.Contains(NameKey.From(header));

    public static bool IsSurnameFirst(string header) => s_surnameFirst.Contains(NameKey.From(header));

    public static bool IsSurname(string header) => Mentions(header, s_surnames) && !IsFullName(header);

    public static bool IsGivenName(string header) =>
        (Mentions(header, s_givenNames) || s_bareGivenNames.Contains(NameKey.From(header))) && !IsFullName(header);

    private static bool Mentions(string header, string[] keys) =>
        Array.Exists(keys, key => NameKey.From(header).Contains(key, StringComparison.Ordinal));

    private static string[] ToKeys(string headers) => Array.ConvertAll(headers.Split(','), NameKey.From);
}
