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
    )
    {
        HeaderRules = [NameHeaders.IsFullName],
        Content = FieldContent.Holder,
    };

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
        CanBeEmptied = true,
        IsIdentifier = true,
    };

    public static readonly ImportField StudentNumber = new(
        "studentNumber",
        Translatable("Student number"),
        "student_number, student #, student id, n° étudiant, matricule"
    )
    {
        HeaderRules = [MemberNumberHeaders.IsOfStudent],
        CanBeEmptied = true,
        IsIdentifier = true,
    };

    public static readonly ImportField Group = new(
        "group",
        Translatable("Group"),
        "group, member group, user group, patron group, print group, category, member category, user category, "
            + "patron category, borrower category, reader category, category code, categorycode, member type, "
            + "membership type, user type, patron type, borrower type, groupe, catégorie, catégorie d’usager, "
            + "catégorie de lecteur, catégorie d’adhérent, type d’usager, type d’adhérent, type d’abonnement, gruppe, "
            + "benutzergruppe, nutzergruppe, lesergruppe, mitgliedergruppe, kategorie, benutzertyp, mitgliedsart, "
            + "grupo, categoría, tipo de usuario, tipo de socio, tipo de lector, категория, категория читателя, "
            + "категория пользователя, группа, الفئة, فئة, المجموعة, مجموعة"
    )
    {
        CanBeEmptied = true,
    };

    public static readonly ImportField LastDay = new(
        "lastDay",
        Translatable("Last day"),
        LastDayHeaders.All,
        IsDate: true
    )
    {
        HeaderRules = [MemberTermsHeaders.IsEndOfMembership],
        IsEnd = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField MonthlyLimit = new(
        "monthlySheets",
        Translatable("Sheets a month"),
        "monthlySheets"
    )
    {
        HeaderRules = [MemberTermsHeaders.IsMonthlyLimit],
        IsCount = true,
        CanBeEmptied = true,
    };

    public static readonly ImportField DailyLimit = new("dailySheets", Translatable("Sheets a day"), "dailySheets")
    {
        HeaderRules = [MemberTermsHeaders.IsDailyLimit],
        IsCount = true,
        CanBeEmptied = true,
    };

    /// <summary>The fields that can be imported. Only the surname column is required.</summary>
    public static IReadOnlyList<ImportField> All { get; } =
    [Surname, UnionNumber, StudentNumber, Group, LastDay, MonthlyLimit, DailyLimit];
}
