using Actors.Importing;

namespace Actors.Printing;

/// <summary>The columns of a list of members.</summary>
public static class MemberColumns
{
    public static readonly ImportField Surname = new(
        "surname",
        Translatable("Last name"),
        "surname, last name, family name, nom de famille, nom adhérent, nachname, familienname, achternaam, "
            + "apellidos, apellido, cognome, nazwisko, фамилия, username, nom, name"
    );

    public static readonly ImportField UnionNumber = new(
        "unionNumber",
        Translatable("Member number"),
        "union_number, union number, union #, member #, membership #, card #, "
            + "numéro de membre, numéro d’adhérent, n° adhérent, n° membre, n° carte, mitgliedsnummer"
    )
    {
        HeaderRules =
        [
            MemberNumberHeaders.IsOfMember,
            MemberNumberHeaders.IsOfAnyCard,
            MemberNumberHeaders.IsBareNumber,
        ],
    };

    public static readonly ImportField StudentNumber = new(
        "studentNumber",
        Translatable("Student number"),
        "student_number, student #, student id, n° étudiant, matricule"
    )
    {
        HeaderRules = [MemberNumberHeaders.IsOfStudent],
    };

    /// <summary>The fields that can be imported. Only the surname column is required.</summary>
    public static IReadOnlyList<ImportField> All { get; } = [Surname, UnionNumber, StudentNumber];
}
