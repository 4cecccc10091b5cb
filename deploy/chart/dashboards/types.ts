// The types of the dashboards, for `.ci/run`. They come from Grafana's own description of its files, but every field is
// optional here, because Grafana fills in what is missing.
import { Dashboard, FieldConfig, Panel, RowPanel } from '@grafana/grafana-foundation-sdk/dashboard';
import { Dataquery } from '@grafana/grafana-foundation-sdk/prometheus';
import * as stat from '@grafana/grafana-foundation-sdk/stat';
import * as timeline from '@grafana/grafana-foundation-sdk/statetimeline';
import * as timeseries from '@grafana/grafana-foundation-sdk/timeseries';

// A type as JSON has it: an enumeration becomes its values.
type Json<T> = T extends string ? `${T}`
  : T extends number ? (`${T}` extends `${infer N extends number}` ? N : never)
  : T extends object ? { [K in keyof T]?: Json<T[K]> }
  : T;

type Graph<Type, Options, Custom = never> = Json<Omit<Panel, 'type' | 'targets' | 'fieldConfig' | 'options'>> & {
  type: Type;
  targets: Json<Omit<Dataquery, '_implementsDataqueryVariant'>>[];
  fieldConfig: { defaults: Json<Omit<FieldConfig, 'custom'>> & { custom?: Json<Custom> }; overrides: [] };
  options?: Json<Options>;
};

export type Board = Json<Omit<Dashboard, 'panels'>> & {
  panels: (
    | (Json<RowPanel> & { type: 'row' })
    | Graph<'stat', stat.Options>
    | Graph<'state-timeline', timeline.Options, timeline.FieldConfig>
    | Graph<'timeseries', timeseries.Options, timeseries.FieldConfig>
  )[];
};
