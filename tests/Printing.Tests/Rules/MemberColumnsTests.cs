using Actors.Importing;

namespace Actors.Printing.Tests.Rules;

public sealed class MemberColumnsTests
{
    [Theory]
    [InlineData("Номер профбилета")]
    [InlineData("№ профбилета")]
    [InlineData("ПРОФБИЛЕТ №")]
    [InlineData("Ном. проф. билета")]
    [InlineData("Номер профсоюзного билета")]
    [InlineData("Профсоюзный билет")]
    [InlineData("Номер членского билета")]
    [InlineData("Номер члена профсоюза")]
    [InlineData("№ читательского билета")]
    [InlineData("Номер билета")]
    [InlineData("Membership ID")]
    [InlineData("Library card no.")]
    [InlineData("N° de carte d’adhérent")]
    [InlineData("Mitglieds-Nr.")]
    [InlineData("N.º de socio")]
    [InlineData("رقم العضوية")]
    public void Header_OfAMembersNumber_WinsOverTheRowNumber(string header) =>
        Assert.Equal((3, 0), FindNumberColumns("Номер", "Фамилия", header));

    [Theory]
    [InlineData("Номер студбилета")]
    [InlineData("№ студ. билета")]
    [InlineData("Номер студенческого")]
    [InlineData("Студенческий билет")]
    [InlineData("Номер зачётной книжки")]
    [InlineData("Student card number")]
    [InlineData("Matrikelnummer")]
    [InlineData("Carné de estudiante")]
    public void Header_OfAStudentsNumber_IsNotTheMembersNumber(string header) =>
        Assert.Equal((0, 3), FindNumberColumns("№", "Фамилия", header));

    [Theory]
    [InlineData("Дата выдачи профбилета")]
    [InlineData("Член профсоюза")]
    [InlineData("Номер группы")]
    [InlineData("Номер телефона")]
    [InlineData("Профессия")]
    [InlineData("№ п/п")]
    [InlineData("Member since")]
    [InlineData("Students")]
    public void Header_OfSomethingElse_IsNoNumber(string header) =>
        Assert.Equal((0, 0), FindNumberColumns("№", "Фамилия", header));

    [Theory]
    [InlineData("Category", "group")]
    [InlineData("Patron category", "group")]
    [InlineData("Catégorie", "group")]
    [InlineData("Benutzergruppe", "group")]
    [InlineData("Categoría", "group")]
    [InlineData("Категория", "group")]
    [InlineData("الفئة", "group")]
    [InlineData("Expiry date", "lastDay")]
    [InlineData("Membership expires", "lastDay")]
    [InlineData("Card expiry date", "lastDay")]
    [InlineData("Fin d'abonnement", "lastDay")]
    [InlineData("Ausweis gültig bis", "lastDay")]
    [InlineData("Ablaufdatum", "lastDay")]
    [InlineData("Fecha de caducidad", "lastDay")]
    [InlineData("Срок действия билета", "lastDay")]
    [InlineData("تاريخ انتهاء العضوية", "lastDay")]
    [InlineData("Monthly limit", "monthlySheets")]
    [InlineData("Monthly print quota (pages)", "monthlySheets")]
    [InlineData("Pages per month", "monthlySheets")]
    [InlineData("Limite mensuelle", "monthlySheets")]
    [InlineData("Feuilles/mois", "monthlySheets")]
    [InlineData("Monatslimit", "monthlySheets")]
    [InlineData("Límite mensual", "monthlySheets")]
    [InlineData("Лимит в месяц", "monthlySheets")]
    [InlineData("الحد الشهري", "monthlySheets")]
    [InlineData("daily_limit", "dailySheets")]
    [InlineData("Quota journalier", "dailySheets")]
    [InlineData("Tageskontingent", "dailySheets")]
    [InlineData("Hojas por día", "dailySheets")]
    [InlineData("Дневной лимит", "dailySheets")]
    [InlineData("الحد اليومي", "dailySheets")]
    [InlineData("Monthly loan limit", null)]
    [InlineData("Monthly pages", null)]
    [InlineData("Limit", null)]
    [InlineData("Date of birth", null)]
    [InlineData("Member since", null)]
    [InlineData("Last visit", null)]
    public void Header_OfAMembersTerms_IsRecognisedOnlyByItsWords(string header, string? field)
    {
        var sheet = new Sheet(
            "",
            [new SheetRow(1, ["Surname", "Card #", header]), new SheetRow(2, ["Roy", "7", "12"])]
        );

        var columns = ImportTable.FromBestSheet([sheet], MemberColumns.All).Columns;

        Assert.Equal(field, columns.SingleOrDefault(column => column.Value == 3).Key?.Name);
    }

    private static (int Member, int Student) FindNumberColumns(params string[] headers)
    {
        var sheet = new Sheet("", [new SheetRow(1, [.. headers]), new SheetRow(2, ["1", "Иванов", "1015000"])]);
        var columns = ImportTable.FromBestSheet([sheet], MemberColumns.All).Columns;
        return (columns[MemberColumns.UnionNumber], columns[MemberColumns.StudentNumber]);
    }
}
