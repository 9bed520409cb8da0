import { news } from '../../../protocols/news/index.ts';

export function configOf(variant: 'described' | 'hardened', settings: object = {}) {
  return news.configure(news.settings.parse({ phase: 'together', ...settings }), news.variants[variant].traits, {
    variant,
    nodes: null,
    participants: [],
  });
}
