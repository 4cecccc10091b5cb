//! Recognises the columns that mark people as disabled or former.

use chrono::{Datelike as _, NaiveDate};

use crate::{
    dates,
    meaning::{main_words, normalised, words},
    vocabulary::Vocabulary,
};

/// Words that do not change the meaning of such a header.
static FILLERS: Vocabulary = Vocabulary::new(
    "is has account user member membership employee employment worker staff date of on at ist \
     konto benutzer mitglied am zum datum de del di d du fecha data compte",
);
static ACTIVE: Vocabulary = Vocabulary::new(
    "enabled active current aktiv aktiviert aktives actif activé activo ativo attivo actief \
     aktywny aktivní aktiivinen",
);
static STATUS: Vocabulary = Vocabulary::new(
    "status state zustand mitgliedsstatus mitgliederstatus mitgliedstatus kontostatus \
     benutzerstatus mitarbeiterstatus beschäftigungsstatus statut état estado situación situação \
     stato lidstatus medlemsstatus tila stav статус 状态 ステータス",
);
/// Values of a status. Each can be a header, too.
static INACTIVE: Vocabulary = Vocabulary::new(
    "disabled inactive notactive deactivated deprovisioned suspended blocked banned archived \
     deleted removed terminated former exmember exemployee nonmember left leaver resigned retired \
     deceased dead cancelled canceled lapsed ended withdrawn offboarded revoked inaktiv* \
     nichtaktiv deaktiviert gesperrt gelöscht archiviert ausgetreten* ausgeschieden* \
     ausgeschlossen ehemalig* gekündigt verstorben beendet widerrufen keinmitglied nichtmitglied \
     inactif désactivé* suspendu* radié radiée ancien ancienne décédé* démission* inactivo \
     inactiva desactivad* suspendid* debaja fallecid* inativ* desativad* desligad* inattiv* \
     nonattivo disattivat* disabilitat* sospes* cessat* decedut* inactief nietactief \
     uitgeschreven opgezegd overleden oudlid uitdienst geblokkeerd utmeldt udmeldt sluttet \
     avslutad avliden eronnut nieaktywn* neaktivní уволен* 离职 退職 退会",
);
/// Values of a status that count only as the whole cell.
static EXPIRED: Vocabulary = Vocabulary::new("expired baja abgelaufen expiré");
/// Headers of the day on which a person leaves, or of a flag for it.
static EXIT: Vocabulary = Vocabulary::new(
    "exit leaving termination resignation cancellation deactivation death lastday lastworkingday \
     lastdaywork blockcredential blocksignin signinblocked softdeletiontimestamp austritt \
     austrittsdatum vereinsaustritt kündigung kündigungsdatum sterbetag sterbedatum todestag \
     todesdatum sortie radiation décès baja cese cessazione desligamento uitschrijfdatum afmelddatum \
     opzegdatum overlijdensdatum utmeldingsdato udmeldelsesdato utträde utträdesdatum 退職日 离职日期 \
     contractend vertragsende einddatumfunctie einddatumlidmaatschap",
);
/// Headers of an end that may also be that of a survey or an event.
static END: Vocabulary = Vocabulary::new(
    "end ende enddatum bis fin einddatum sluttdato slutdato slutdatum lidtot geldigtot until validuntil \
     gültigbis expiration expiry",
);
static YES: Vocabulary = Vocabulary::new(
    "true yes y x 1 wahr ja j vrai oui sí sim verdadero vero waar sant tak ano kyllä да 是",
);
static NO: Vocabulary = Vocabulary::new(
    "false no n f 0 falsch nein faux non não falso onwaar nee nei nej usann falskt nie ne ei нет \
     否",
);

/// The bit of Active Directory's `userAccountControl` for a disabled account.
const ACCOUNT_DISABLED: u32 = 2;

/// True if a column with this header can mark people as disabled or former.
pub fn names_status(header: &str) -> bool {
    Marker::of(header, &[]).is_some()
}

/// The way in which a column marks a person.
#[derive(Clone, Copy)]
pub(crate) enum Marker {
    /// `Enabled`: with a no.
    Active,
    /// `Active`, in a column that has only ticks: with an empty cell.
    Unticked,
    /// `Status`: with a word such as `Suspended`.
    Status,
    /// `Disabled` or `Exit date`: with a yes, or with a day that has come.
    Exit,
    /// `End date`: with a day that has come, unless that would mark everybody, as the end of a survey does.
    End,
    /// A column that is read as the end of the membership: with a day that is over.
    LastDay,
    AccountControl,
}

impl Marker {
    /// Reads a header, which has these first values below it.
    pub fn of(header: &str, examples: &[String]) -> Option<Self> {
        let core: String = main_words(header).into_iter().filter(|it| !FILLERS.has(it)).collect();
        if ACTIVE.has(&core) {
            let has_ticks = examples.iter().all(|it| ["x", "X"].contains(&&**it));
            Some(if has_ticks { Self::Unticked } else { Self::Active })
        } else if STATUS.has(&core) {
            Some(Self::Status)
        } else if INACTIVE.has(&core) || EXIT.has(&core) {
            Some(Self::Exit)
        } else if END.has(&core) {
            Some(Self::End)
        } else {
            (normalised(header) == "useraccountcontrol").then_some(Self::AccountControl)
        }
    }

    /// True if the cell says that its person is disabled or has left.
    pub fn marks(self, cell: &str, today: NaiveDate) -> bool {
        let words = words(cell);
        let value = words.concat();
        let is_negated = words.first().is_some_and(|it| ["not", "nicht"].contains(&&**it));
        if INACTIVE.has(&value) || !is_negated && INACTIVE.has_any(&words) {
            return true;
        }
        match self {
            Self::Active => NO.has(&value),
            Self::Unticked => value.is_empty() || NO.has(&value),
            Self::Status => EXPIRED.has(&value),
            Self::Exit => YES.has(&value) || has_come(cell, today),
            Self::End => has_come(cell, today),
            Self::LastDay => today.pred_opt().is_some_and(|yesterday| has_come(cell, yesterday)),
            Self::AccountControl => value.parse::<u32>().is_ok_and(|it| it & ACCOUNT_DISABLED != 0),
        }
    }
}

/// True if a date can be today or earlier. If the day cannot be read, as in `12/2020` or `31.12.20`, the year decides.
fn has_come(cell: &str, today: NaiveDate) -> bool {
    let (date, _) = dates::split_time(cell);
    let compact = match date.len() {
        // A spreadsheet's count of days, in a cell that has lost its format.
        5 => {
            date.parse().ok().and_then(|it: i32| NaiveDate::from_num_days_from_ce_opt(it + 693_594))
        }
        8 => NaiveDate::parse_from_str(date, "%Y%m%d").ok(),
        _ => None,
    };
    // Databases write the year 0, 1 or 1900 for "never".
    if let Some(day) = dates::days(date).into_iter().min().or(compact) {
        return day.year() > 1_900 && day <= today;
    }
    let words = words(date);
    let year = match (
        words.iter().find(|it| it.len() == 4 && it.starts_with(char::is_numeric)),
        &*words,
    ) {
        (Some(year), _) => year.parse().ok(),
        // The years 50 to 99 are in the last century.
        (None, [_, _, year]) => {
            year.parse::<u8>().ok().map(|it| 1_950 + (i32::from(it) + 50) % 100)
        }
        _ => None,
    };
    year.is_some_and(|it| (1_901..=today.year()).contains(&it))
}
